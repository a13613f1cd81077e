//! Details of one group or broker in a simulated cluster.
