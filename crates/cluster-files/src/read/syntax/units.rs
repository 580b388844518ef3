//! Parses fractions, sizes and durations as Go prints them, without floating point.

/// More decimals than this are ignored.
const MAX_DECIMALS: usize = 9;

/// Parses a decimal number and multiplies it by `scale`, rounded to the nearest integer.
/// Spreadsheets may write a decimal comma.
pub(crate) fn parse_scaled(text: &str, scale: u64) -> Option<u64> {
    let (whole, decimals) = text.split_once(['.', ',']).unwrap_or((text, ""));
    if !whole.bytes().chain(decimals.bytes()).all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    // Write the number as `numerator / denominator`: 1.25 is 125 / 100.
    let decimals = &decimals[..decimals.len().min(MAX_DECIMALS)];
    let denominator = 10_u128.pow(decimals.len() as u32);
    let numerator =
        u128::from(whole.parse::<u64>().ok()?) * denominator + decimals.parse().unwrap_or(0);
    // Adding half the denominator makes the division round to the nearest integer.
    let rounded = numerator.checked_mul(scale.into())?.checked_add(denominator / 2)? / denominator;
    rounded.try_into().ok()
}

/// An integer. A data frame writes `45.0` in a column that also has NULL.
pub(crate) fn parse_integer(text: &str) -> Option<u64> {
    text.strip_suffix(".0").unwrap_or(text).parse().ok()
}

/// A fraction such as `0.25` or `2.5e-05` in ten-thousandths. Unlike an ID, it may be rounded.
pub(crate) fn parse_basis_points(text: &str) -> Option<u64> {
    let (number, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    // The exponent moves the point to the left. A positive one is rejected.
    let places = u32::try_from(-exponent.parse::<i16>().map(i32::from).ok()?).ok()?;
    parse_scaled(number, 10_000).map(|points| points / 10_u64.saturating_pow(places))
}

/// A size such as `499.4GiB` in MiB. PD 3.0 has a space before the unit.
pub(crate) fn parse_mib(text: &str) -> Option<u64> {
    let (number, unit) = text.split_at(text.find(|c: char| c.is_ascii_alphabetic())?);
    let units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];
    let power = units.iter().position(|known| *known == unit)?;
    // Each unit is 2^10 times the previous one. The result is rounded to the nearest MiB.
    let bytes = parse_scaled(number.trim_end(), 1 << (10 * power))?;
    const MIB: u64 = 1 << 20;
    Some(bytes.checked_add(MIB / 2)? / MIB)
}

/// Parses a duration such as `1h30m0s` to milliseconds. `None` for an empty text.
pub(crate) fn parse_duration_ms(mut text: &str) -> Option<u64> {
    let mut total_ms = None;
    while !text.is_empty() {
        let (number, rest) = text.split_at(text.find(|c: char| c.is_ascii_alphabetic())?);
        let units = [("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000)];
        let (unit, unit_ms) = units.into_iter().find(|(unit, _)| rest.starts_with(unit))?;
        total_ms = Some(parse_scaled(number, unit_ms)?.checked_add(total_ms.unwrap_or(0))?);
        text = &rest[unit.len()..];
    }
    total_ms
}

/// Whether a spreadsheet has rounded this ID or key to a form such as `7.48E+35`.
pub(crate) fn has_exponent(text: &str) -> bool {
    let Some((mantissa, exponent)) = text.split_once(['E', 'e']) else { return false };
    let is_number = parse_scaled(mantissa, 1).is_some() && exponent.parse::<u8>().is_ok();
    // A hexadecimal key may also consist of digits and one `E`. Take a long text for a key, unless
    // it has a `+` or a decimal point, which no key has.
    let may_be_key =
        text.len() >= 8 && !exponent.starts_with('+') && !mantissa.contains(['.', ',']);
    is_number && !may_be_key
}

#[cfg(test)]
mod tests {
    use super::{has_exponent, parse_basis_points, parse_duration_ms, parse_mib, parse_scaled};

    #[test]
    fn units_are_converted_exactly() {
        let ratios =
            ["0.8", "1", "0,5", "0.3333333333333", "", "1e3"].map(|it| parse_scaled(it, 1_000));
        assert_eq!(ratios, [Some(800), Some(1_000), Some(500), Some(333), None, None]);
        let sizes = ["0B", "1.5GiB", "1TiB", "20 GiB", "600KiB", "1.5G", "7"].map(parse_mib);
        assert_eq!(sizes[..5], [0, 1_536, 1 << 20, 20_480, 1].map(Some));
        assert_eq!(sizes[5..], [None, None]);
        let times = ["30m0s", "1h0m1.5s", "10ms", "30", ""].map(parse_duration_ms);
        assert_eq!(times, [Some(1_800_000), Some(3_601_500), Some(10), None, None]);
        let shares = ["0.25", "2.5E-01", "1e-30", "1e2"].map(parse_basis_points);
        assert_eq!(shares, [Some(2_500), Some(2_500), Some(0), None]);
        let cells = ["7.48E+35", "1e3", "7480000000E8", "end"].map(has_exponent);
        assert_eq!(cells, [true, true, false, false]);
    }
}
