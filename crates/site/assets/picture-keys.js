// A picture is one stop of the Tab key, and the arrow keys move between its parts. This holds for
// live and static pictures alike. Only one part has `tabindex="0"`.
"use strict";
(() => {
  /** @typedef {{ x: number, y: number }} Vector */

  const PARTS = ".picture [data-target]";
  /** @type {Record<string, Vector | undefined>} */
  const DIRECTIONS = {
    ArrowLeft: { x: -1, y: 0 },
    ArrowRight: { x: 1, y: 0 },
    ArrowUp: { x: 0, y: -1 },
    ArrowDown: { x: 0, y: 1 },
  };
  /** Parts this many pixels apart still count as aligned. */
  const TOLERANCE_PX = 5;
  /** How much more a sideways distance counts than one in the direction. */
  const SIDEWAYS_WEIGHT = 3;

  /** @type {(part: Element) => Vector} */
  const centerOf = (part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  };

  /**
   * The nearest part in a direction. Parts in the same row or column come first, so that an arrow
   * key moves along a Region, past the stores that have no replica of it.
   * @param {SVGElement[]} parts
   * @param {Vector} from
   * @param {Vector} direction
   * @returns {SVGElement | undefined}
   */
  const nextPart = (parts, from, direction) => {
    const candidates = [];
    for (const part of parts) {
      const { x, y } = centerOf(part);
      const ahead = (x - from.x) * direction.x + (y - from.y) * direction.y;
      const sideways = Math.abs((x - from.x) * direction.y + (y - from.y) * direction.x);
      if (ahead <= TOLERANCE_PX) continue;
      candidates.push({ part, isAligned: sideways <= TOLERANCE_PX, distance: ahead + SIDEWAYS_WEIGHT * sideways });
    }
    candidates.sort((a, b) => Number(b.isAligned) - Number(a.isAligned) || a.distance - b.distance);
    return candidates[0]?.part;
  };

  /** @param {KeyboardEvent} event */
  const handleKey = (event) => {
    const { key, target } = event;
    if (!(target instanceof SVGElement) || !target.matches(PARTS)) return;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const parts = [...(target.ownerSVGElement?.querySelectorAll(PARTS) ?? [])].filter((part) => part instanceof SVGElement);

    // The browser then goes on from the picture's only stop, and so leaves the picture.
    if (key === "Tab") parts.find((part) => part.tabIndex === 0)?.focus({ preventScroll: true });

    const direction = DIRECTIONS[key];
    if (!direction) return;
    // Outside the picture, the same keys step through a story or through time.
    event.preventDefault();
    event.stopPropagation();
    // In a frame, scrolling to the part would also scroll the page around it.
    nextPart(parts, centerOf(target), direction)?.focus({ preventScroll: parent !== window });
  };
  document.addEventListener("keydown", handleKey, true);
})();
