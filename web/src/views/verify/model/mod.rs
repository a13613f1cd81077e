//! View data of the claims.

pub mod claims;
