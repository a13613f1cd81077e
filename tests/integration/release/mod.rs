//! Programs written against release 76c84844, and the whole public API of the later releases.
//! They must compile and pass unchanged. `api_3f80fc2e/exhaustive.rs` says what to do when a released type must grow.
//! Releases bc3443c8 and b3cfa9e7 added nothing to the Rust API.

mod api_0a1ad0a9;
mod api_2d641cc0;
mod api_3f80fc2e;
mod api_ac7d05ee;
mod api_d5295ecc;
mod api_d6d55a7e;
mod examples;
mod patterns;
mod program;
