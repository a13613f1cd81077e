//! Turns the table of design rules into types, lists and messages.

use crate::base::messages::{Key, Message};

/// A decision in the design of kaas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    /// Its key in the `rules` of a scenario.
    pub id: &'static str,
    pub topic: Topic,
    /// The file of kaas that implements it, and the issue that settled it.
    pub source: &'static str,
    pub title: Key,
    /// The ids of its values, kaas' own first.
    pub variants: &'static [&'static str],
    /// The words of each value, in that order.
    pub words: &'static [Words],
}

/// What a rule decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Which broker coordinates a group.
    Placement,
    /// Which groups a broker keeps and lists.
    Memory,
    /// How offsets are loaded and committed.
    Offsets,
    /// What a broker does before its first assignment.
    Startup,
}

/// The words of one value of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Words {
    pub name: Key,
    /// What it changes. kaas' own value has none.
    pub effect: Option<Key>,
    /// For the reference, in English Markdown.
    pub definition: &'static str,
}

impl Rule {
    /// The name of one of its values.
    #[must_use]
    pub fn name_of(&self, variant: &str) -> Option<Message> {
        Some(self.words_of(variant)?.name.into())
    }

    /// What one of its values changes.
    #[must_use]
    pub fn effect_of(&self, variant: &str) -> Option<Message> {
        Some(self.words_of(variant)?.effect?.into())
    }

    fn words_of(&self, variant: &str) -> Option<&Words> {
        self.words.get(self.variants.iter().position(|own| *own == variant)?)
    }
}

/// Defines an enum for each rule, `DesignRule`, `Rules` and the lists of [`Rule`]. table.rs describes its input.
macro_rules! design_rules {
    ($($(#[$list_doc:meta])* const $list:ident {$(
        #[doc = $title:literal]
        $field:ident: $rule:ident = $id:literal, $topic:ident, $source:literal {
            $(#[doc = $own_doc:literal])+
            $own:ident = $own_id:literal, $own_name:literal;
            $($(#[doc = $doc:literal])+
            $value:ident = $value_id:literal, $name:literal, $effect:literal;)+
        }
    )+})+) => {
        use borsh::{BorshDeserialize, BorshSerialize};

        use super::declare::{Rule, Topic, Words};
        use crate::base::messages::{Catalogue, Key, Translations};
        use crate::protocol::version::Version;

        $($(
            #[doc = $title]
            #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
            pub enum $rule {
                $(#[doc = $own_doc])+
                #[default]
                $own,
                $($(#[doc = $doc])+ $value,)+
            }

            impl $rule {
                /// Its id in scenarios.
                #[must_use]
                pub const fn as_str(self) -> &'static str {
                    match self { Self::$own => $own_id, $(Self::$value => $value_id,)+ }
                }
            }
        )+)+

        /// A rule of a design, for code that depends on which one it is.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
        pub enum DesignRule {
            $($(#[strum(serialize = $id)] $rule,)+)+
        }

        /// The selected value of each design rule. The default is the newest kaas, and any combination is valid.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
        pub struct Rules {
            /// The release that the values change.
            pub version: Version,
            $($(#[doc = $title] pub $field: $rule,)+)+
        }

        impl Rules {
            /// Returns the selected value of a rule, or `None` for an unknown id.
            #[must_use]
            pub fn get(&self, id: &str) -> Option<&'static str> {
                match id {
                    $($($id => Some(self.$field.as_str()),)+)+
                    _ => None,
                }
            }

            /// Selects a value. Returns `None` and changes nothing if the id or the value is unknown.
            pub fn set(&mut self, id: &str, variant: &str) -> Option<()> {
                match (id, variant) {
                    $($(
                        ($id, $own_id) => self.$field = $rule::$own,
                        $(($id, $value_id) => self.$field = $rule::$value,)+
                    )+)+
                    _ => return None,
                }
                Some(())
            }
        }

        $($(#[$list_doc])*
        pub const $list: &[Rule] = &[$(Rule {
            id: $id,
            topic: Topic::$topic,
            source: $source,
            title: key($id),
            variants: &[$own_id, $($value_id,)+],
            words: &[
                Words {
                    name: key(concat!($id, "-", $own_id)),
                    effect: None,
                    definition: concat!($($own_doc),+).trim_ascii(),
                },
                $(Words {
                    name: key(concat!($id, "-", $value_id)),
                    effect: Some(key(concat!($id, "-", $value_id, "-effect"))),
                    definition: concat!($($doc),+).trim_ascii(),
                },)+
            ],
        },)+];)+

        static WORDS: Translations = Translations::new(
            concat!($($(
                $id, " =", $title, "\n",
                $id, "-", $own_id, " = ", $own_name, "\n",
                $($id, "-", $value_id, " = ", $name, "\n", $id, "-", $value_id, "-effect = ", $effect, "\n",)+
            )+)+),
            include_str!("zh.ftl"),
        );

        const fn key(id: &'static str) -> Key {
            Key::within(|_| Some(&WORDS), Catalogue::Figure, id)
        }
    };
}
pub(super) use design_rules;
