//! The lab, driven with bytes and virtual time. tests/node/lab*.test.mjs use real sockets.

mod drills;
mod evidence;
mod failover;
mod frames;
mod network;
mod records;
mod replay;
mod service;
mod verdict;
mod wire;
