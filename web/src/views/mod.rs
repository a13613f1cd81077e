//! The Cluster view. The other views are in `tools`.

pub mod background;
pub mod cluster;
