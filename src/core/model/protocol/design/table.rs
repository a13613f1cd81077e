//! Every design rule of kaas, with its values and words. Forms, help, types and the reference follow from this file.
//!
//! A rule has a title, its id in scenarios, its topic, and the file of kaas-rs/kaas 44f5471 that implements it.
//! A value has a definition for the reference, its id and its name. The first is what kaas does.
//! Each other one also has its effect, which the form and comparisons show. zh.ftl has the Chinese words.

use super::declare::design_rules;

design_rules! {
    /// The rules whose other values are known to be faulty.
    const RULES {
        /// Brokers in the hash
        divisor: Divisor = "divisor", Placement, "group_hash.rs, gh #249" {
            /// The hash is taken modulo the number of listed brokers, whatever their health.
            FullBrokerSet = "full-broker-set", "Hash over all brokers";
            /// It is taken modulo the number of alive brokers.
            AliveCount = "alive-count", "Hash over alive brokers",
                "The divisor changes whenever a broker stops or starts, so groups on healthy brokers move too. kaas divides by the full broker set.";
        }

        /// Brokers in assignment.json
        listed_brokers: ListedBrokers = "listedBrokers", Placement, "balancer.rs, gh #249" {
            /// The file lists every registered broker with its health.
            All = "all", "All brokers listed";
            /// It lists only alive brokers, as before gh #249.
            AliveOnly = "alive-only", "Only alive brokers listed",
                "A dead broker drops out of assignment.json, which changes the divisor of the hash. kaas keeps it listed as dead.";
        }

        /// A group's first pin
        first_entry: FirstEntry = "firstEntry", Placement, "balancer.rs, gh #248" {
            /// A new pin names the broker that the hash selects in the file being written.
            SameHash = "same-hash", "First pin by the same hash";
            /// It names the broker that `placement=rendezvous` would select, as before gh #248.
            Rendezvous = "rendezvous", "First pin by another hash",
                "A first pin by rendezvous hashing can name another broker than the group has. kaas pins with the hash that placed the group.";
        }

        /// Removal of pins
        retire_entry: RetireEntry = "retireEntry", Placement, "balancer.rs, gh #248" {
            /// When its broker is not alive, a pin is reassigned if the group is reported, and else removed.
            BrokerGone = "broker-gone", "Unpinned when the broker is down";
            /// It is also removed when no broker reports the group, as before gh #248.
            GroupQuiet = "group-quiet", "Inactive groups unpinned",
                "A group that no broker reports loses its pin, and the hash places it again. kaas keeps a pin while its broker is alive.";
        }

        /// The ownership check
        ownership_check: OwnershipCheck = "ownershipCheck", Memory, "coordinator.rs, gh #248" {
            /// A broker checks the pin, and then the hash.
            BothTiers = "both-tiers", "Pins and hash";
            /// The sweep checks only pins.
            ExplicitOnly = "explicit-only", "Sweep ignores the hash",
                "The sweep drops every group without a pin, and its consumers must rejoin. kaas checks the pin and then the hash.";
            /// The sweep, requests and listings check only pins.
            ExplicitEverywhere = "explicit-everywhere", "Only pinned groups served",
                "Brokers serve only pinned groups, and the controller pins only served ones. kaas places an unpinned group by hash.";
        }

        /// The sweep
        sweep: Sweep = "sweep", Memory, "group_takeover.rs, gh #248" {
            /// After loading an assignment, a broker checks every group in memory.
            Resident = "resident", "Sweep of all groups in memory";
            /// It drops groups whose pin has moved away, and checks only those that it coordinates in the new file.
            Owned = "owned", "Sweep of owned groups only",
                "This sweep never finds a group that the hash has moved away, so a deleted group can reappear from memory. kaas checks every group in memory.";
            /// It never drops a group.
            None = "none", "No sweep",
                "A running broker keeps every group that moves away in memory. kaas sweeps them after loading each assignment.";
        }

        /// ListGroups
        read_filter: ReadFilter = "readFilter", Memory, "manager.rs" {
            /// ListGroups and DescribeGroups show only the groups that the broker coordinates.
            On = "on", "Only owned groups listed";
            /// They show every group in memory.
            Off = "off", "Unfiltered ListGroups",
                "Until it sweeps, a broker lists groups that have moved away. kaas lists only the groups that the broker coordinates.";
        }

        /// Before the first assignment
        bootstrap: Bootstrap = "bootstrap", Startup, "cluster.rs, gh #92" {
            /// A broker accepts every group until it leaves bootstrap mode.
            AlwaysTrueUntilSwap = "always-true-until-swap", "All groups accepted at startup";
            /// It accepts no group until it has loaded an assignment.
            None = "none", "No groups accepted at startup",
                "No consumer can join until the first assignment.json is loaded. Until then, a kaas broker accepts every group.";
        }
    }

    /// The rules for which a change has been proposed.
    const PROPOSALS {
        /// When does a broker read the offsets file?
        offsets_load: OffsetsLoad = "offsetsLoad", Offsets, "offset_store.rs" {
            /// A broker reads a group's offsets file at its first JoinGroup. Releases after 0.3.7 also follow
            /// `if-uncached`.
            OnJoin = "on-join", "Read when the first member joins";
            /// It also reads it at an OffsetCommit or OffsetFetch, if it has cached nothing for the group.
            IfUncached = "if-uncached", "Read if memory is empty",
                "A broker that has no offsets of a group reads its file before a commit, and otherwise trusts its cache.";
            /// The same, and each assignment that it loads drops the cached offsets of the groups that it does not
            /// coordinate.
            AfterMove = "after-move", "Read after each move",
                "A broker forgets the offsets of a group that moves away, and reads its file before the next commit. One that has not loaded the move still trusts its cache.";
            /// It reads it before every commit, fetch, first join and deletion.
            Always = "always", "Read at every request",
                "A broker reads the group's file before every request, so its cache is never stale.";
        }

        /// Who may commit?
        commit_check: CommitCheck = "commitCheck", Offsets, "manager.rs" {
            /// Any client may commit.
            None = "none", "Any client may commit";
            /// OffsetCommit gets UNKNOWN_MEMBER_ID unless the group has that member and generation. A commit with
            /// `assign()` and TxnOffsetCommit are not checked.
            Member = "member", "Check who commits",
                "A new coordinator refuses a member's commit until it has joined, but not that of a consumer that uses assign(). kaas accepts both.";
        }

        /// What do a dead broker's groups do when it returns?
        failover_pin: FailoverPin = "failoverPin", Placement, "balancer.rs" {
            /// The groups of a dead broker lose their pins, and so return with it.
            None = "none", "Groups move back";
            /// The controller remembers that broker's last report, and pins those groups to their fallback.
            Fallback = "fallback", "Groups stay on their fallback",
                "The controller pins a dead broker's groups to their fallback, so they do not move back. kaas removes their pins.";
        }

        /// Where do the groups of a dead broker go?
        fallback: Fallback = "fallback", Placement, "group_hash.rs" {
            /// The slot modulo the number of alive brokers selects one of them.
            BySlot = "by-slot", "All to one broker";
            /// The hash of the group's id modulo that number selects it.
            ById = "by-id", "Fallback by the group's id",
                "Each group's id selects its fallback, which spreads a dead broker's groups. In kaas, they all go to one broker.";
        }

        /// How does the hash select a broker?
        placement: Placement = "placement", Placement, "group_hash.rs" {
            /// The hash of the group's id modulo the number of brokers selects a slot.
            Modulo = "modulo", "Modulo the number of brokers";
            /// The alive broker with the highest XXH64 of the group's id, a zero byte and the broker's id coordinates.
            Rendezvous = "rendezvous", "Rendezvous hashing",
                "Each group goes to the alive broker with the highest score for its id. kaas takes the hash modulo the number of brokers.";
        }
    }
}
