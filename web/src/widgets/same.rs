//! Values that are compared by pointer.

use std::ops::Deref;
use std::rc::Rc;
use std::sync::Arc;

/// An `Rc` that is compared by pointer, for props that are too large to compare by value.
#[derive(Debug)]
pub struct Same<T>(pub Rc<T>);

impl<T> Same<T> {
    /// Wraps a value that equals only its own clones.
    pub fn new(value: T) -> Self {
        Self(Rc::new(value))
    }
}

impl<T> Clone for Same<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> PartialEq for Same<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Same<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// Like [`Same`], for an `Arc`.
#[derive(Debug)]
pub struct SameArc<T>(pub Arc<T>);

impl<T> Clone for SameArc<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> PartialEq for SameArc<T> {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for SameArc<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}
