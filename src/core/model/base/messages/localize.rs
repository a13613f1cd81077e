//! Selects the language in which a result serializes its sentences.

use std::sync::Arc;

use super::{Locale, Message};

/// A result that contains messages. They serialize in English until it is localized.
///
/// Localizing only marks each message, so nothing is formatted or copied before serialization.
pub trait Localize {
    /// Sets the locale of every message.
    fn localize(&mut self, locale: Locale);

    /// Like [`Self::localize`], by value.
    #[must_use]
    fn localized(mut self, locale: Locale) -> Self
    where
        Self: Sized,
    {
        self.localize(locale);
        self
    }
}

/// Implements [`Localize`] for a struct, given the fields that contain messages.
#[macro_export]
macro_rules! localize_fields {
    ($type:ty: $($field:ident),+) => {
        impl $crate::base::messages::Localize for $type {
            fn localize(&mut self, locale: $crate::base::messages::Locale) {
                $($crate::base::messages::Localize::localize(&mut self.$field, locale);)+
            }
        }
    };
}

impl Localize for Message {
    fn localize(&mut self, locale: Locale) {
        self.locale = locale;
    }
}

impl<T: Localize> Localize for Vec<T> {
    fn localize(&mut self, locale: Locale) {
        self.iter_mut().for_each(|item| item.localize(locale));
    }
}

impl<T: Localize> Localize for Option<T> {
    fn localize(&mut self, locale: Locale) {
        self.iter_mut().for_each(|item| item.localize(locale));
    }
}

/// Copies the value if it is shared.
impl<T: Localize + Clone> Localize for Arc<T> {
    fn localize(&mut self, locale: Locale) {
        Self::make_mut(self).localize(locale);
    }
}
