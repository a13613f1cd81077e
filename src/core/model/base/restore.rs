//! Reads the constants in a checkpoint of a simulation.
//!
//! A value that the simulation holds by `'static` reference is restored as a leaked copy. A page
//! restores a checkpoint once, and it has few such values.

use borsh::BorshDeserialize;
use borsh::io::{Read, Result};

pub(crate) fn text(reader: &mut impl Read) -> Result<&'static str> {
    Ok(String::deserialize_reader(reader)?.leak())
}

pub(crate) fn constant<T: BorshDeserialize>(reader: &mut impl Read) -> Result<&'static T> {
    Ok(Box::leak(Box::new(T::deserialize_reader(reader)?)))
}

pub(crate) fn list<T: BorshDeserialize>(reader: &mut impl Read) -> Result<&'static [T]> {
    Ok(Vec::deserialize_reader(reader)?.leak())
}

pub(crate) fn named<T: BorshDeserialize>(reader: &mut impl Read) -> Result<Vec<(&'static str, T)>> {
    let pairs = Vec::<(String, T)>::deserialize_reader(reader)?.into_iter();
    Ok(pairs.map(|(name, value)| (&*name.leak(), value)).collect())
}
