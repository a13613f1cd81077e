//! Programs written against release 76c84844. They must compile and pass unchanged.

mod examples;
mod program;
mod signatures;
