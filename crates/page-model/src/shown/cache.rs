//! [`Cached`] keeps a part of the screen until its inputs change. The picture has its own cache.

use std::rc::Rc;

/// A derived value, with the inputs that it was derived from.
pub(super) struct Cached<Inputs, Value> {
    entry: Option<(Inputs, Rc<Value>)>,
}

impl<Inputs, Value> Default for Cached<Inputs, Value> {
    fn default() -> Self {
        Cached { entry: None }
    }
}

impl<Inputs: PartialEq, Value: PartialEq> Cached<Inputs, Value> {
    /// The value for these `inputs`, which have to cover all that `derive` reads. An equal value
    /// keeps its `Rc`, so that a component can tell by the pointer that it has nothing to draw.
    pub(super) fn get(&mut self, inputs: Inputs, derive: impl FnOnce() -> Value) -> Rc<Value> {
        if let Some((old_inputs, value)) = &self.entry
            && *old_inputs == inputs
        {
            return value.clone();
        }
        let value = derive();
        let value = match self.entry.take() {
            Some((_, old_value)) if *old_value == value => old_value,
            Some(_) | None => Rc::new(value),
        };
        self.entry = Some((inputs, value.clone()));
        value
    }
}
