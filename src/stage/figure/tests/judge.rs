//! The record of where the rules of a test applied, and where they were broken.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Debug;

use orrery_testing::Tally;
use strum::VariantArray;

use crate::phrases::{Phrase, Reader};

pub struct Judge<Rule: Copy + Debug + Ord> {
    /// The frame that is being checked.
    pub place: String,
    pub reader: Reader,
    tally: Tally<Rule>,
    /// The first place at which each rule is broken.
    faults: RefCell<BTreeMap<Rule, String>>,
}

impl<Rule: Copy + Debug + Ord + VariantArray> Judge<Rule> {
    pub fn new(phrases: &[Phrase]) -> Self {
        Self {
            place: String::new(),
            reader: Reader::new(phrases),
            tally: Tally::new(Rule::VARIANTS),
            faults: RefCell::default(),
        }
    }

    /// Call it only where the rule's precondition holds, because it counts the rule as applied.
    pub fn check(&self, rule: Rule, holds: bool, details: impl Debug) {
        self.tally.count(rule);
        if !holds {
            let mut faults = self.faults.borrow_mut();
            let fault = || format!("{}: {details:?}", self.place);
            faults.entry(rule).or_insert_with(fault);
        }
    }

    pub fn assert_no_fault(self) {
        let faults = self.faults.borrow();
        assert!(faults.is_empty(), "{faults:#?}");
    }
}
