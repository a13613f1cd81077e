//! The document that every view shows.

#[derive(Clone, PartialEq)]
pub struct Document;

#[derive(Clone, Debug)]
pub enum DocumentAction {
    Continue,
}

impl Document {
    pub fn example() -> Self {
        Self
    }
    pub fn id(&self) -> u32 {
        0
    }
    pub fn progress(&self) -> Option<u64> {
        None
    }
    pub fn apply(&self, _: DocumentAction) -> Result<Self, String> {
        Ok(Self)
    }
}
