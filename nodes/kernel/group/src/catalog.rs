//! The catalog of a service: its trees, indexes and migrations.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::engine::Version;
use crate::index::AnyIndex;
use crate::migration::Migration;
use crate::service::Service;
use crate::tree::AnyTree;

/// Declares trees and indexes. Besides the constants that it is given, it defines `TREES`, which lists them for
/// [`Service::TREES`].
///
/// ```text
/// group::trees!(
///     /// The rooms of a hotel.
///     pub(crate) const ROOMS: Tree<(HotelId, RoomId), Room> = Tree::new(53, "rooms").by_slot(|(hotel, _)| hotel.slot());
/// );
/// ```
#[macro_export]
macro_rules! trees {
    ($(
        $(#[$attribute:meta])*
        $visibility:vis const $name:ident: $type:ty = $_type:ident::$new:ident $arguments:tt $(.$method:ident $more:tt)*;
    )+) => {
        // The constructor is called on the constant's full type, so that the closures after it need no annotations.
        $($(#[$attribute])* $visibility const $name: $type = <$type>::$new $arguments $(.$method $more)*;)+

        /// The trees and indexes of this module.
        pub(crate) const TREES: &[$crate::Declaration] = &[$($name.declaration()),+];
    };
}

/// A tree or an index in [`Service::TREES`].
pub struct Declaration {
    pub(crate) prefix: u8,
    pub(crate) name: &'static str,
    pub(crate) can_finish: bool,
    pub(crate) kind: Kind,
}

pub(crate) enum Kind {
    Tree(&'static dyn AnyTree),
    Index(&'static dyn AnyIndex),
}

impl Declaration {
    /// The first byte of its keys.
    pub const fn prefix(&self) -> u8 {
        self.prefix
    }

    /// Whether an encoded value of it is finished.
    pub(crate) fn is_finished(&self, value: &[u8]) -> bool {
        match self.kind {
            Kind::Tree(tree) => tree.is_finished(value),
            Kind::Index(index) => index.is_finished(value),
        }
    }
}

/// The declarations of a service, by prefix.
pub struct Catalog {
    declarations: BTreeMap<u8, &'static Declaration>,
    /// By the prefix of their tree.
    indexes: BTreeMap<u8, Vec<&'static dyn AnyIndex>>,
    pub(crate) migrations: &'static [Migration],
    /// The rules that read and write these trees.
    pub version: Version,
}

/// The part of a catalog that a state records: the form in which its rows are.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Layout {
    /// The names of the migrations that have run, in order.
    pub migrations: Vec<String>,
    /// The version of each index that is built, by its prefix.
    pub indexes: BTreeMap<u8, u32>,
}

impl Catalog {
    /// The catalog of a service.
    ///
    /// # Panics
    /// When two declarations have the same prefix, or the tree of an index is not declared.
    pub fn of<S: Service>() -> Self {
        Self { version: Version::supported::<S>(), ..Self::new(S::TREES, S::MIGRATIONS) }
    }

    /// As [`Catalog::of`], from its parts.
    ///
    /// # Panics
    /// As [`Catalog::of`].
    pub fn new(modules: &[&'static [Declaration]], migrations: &'static [Migration]) -> Self {
        let mut catalog = Self {
            declarations: BTreeMap::new(),
            indexes: BTreeMap::new(),
            migrations,
            version: Version::default(),
        };
        for declaration in modules.iter().copied().flatten() {
            if let Some(other) = catalog.declarations.insert(declaration.prefix, declaration) {
                panic!("`{}` and `{}` have the same prefix", other.name, declaration.name);
            }
            if let Kind::Index(index) = declaration.kind {
                catalog.indexes.entry(index.source().prefix()).or_default().push(index);
            }
        }
        for (source, indexes) in &catalog.indexes {
            assert!(catalog.tree(*source).is_some(), "the tree of `{}` is not declared", indexes[0].name());
        }
        catalog
    }

    /// The declaration with this prefix.
    pub(crate) fn get(&self, prefix: u8) -> Option<&'static Declaration> {
        self.declarations.get(&prefix).copied()
    }

    /// The tree with this prefix, and its name.
    pub(crate) fn tree(&self, prefix: u8) -> Option<(&'static str, &'static dyn AnyTree)> {
        let declaration = self.get(prefix)?;
        match declaration.kind {
            Kind::Tree(tree) => Some((declaration.name, tree)),
            Kind::Index(_) => None,
        }
    }

    /// The trees with their prefixes and names.
    pub(crate) fn trees(&self) -> impl Iterator<Item = (u8, &'static str, &'static dyn AnyTree)> {
        self.declarations
            .keys()
            .filter_map(|prefix| self.tree(*prefix).map(|(name, tree)| (*prefix, name, tree)))
    }

    /// The indexes of the tree with this prefix.
    pub(crate) fn indexes_of(&self, tree: u8) -> &[&'static dyn AnyIndex] {
        self.indexes.get(&tree).map_or(&[], Vec::as_slice)
    }

    /// The prefix of each tree that has indexes, with them.
    pub(crate) fn indexed_trees(&self) -> impl Iterator<Item = (u8, &[&'static dyn AnyIndex])> {
        self.indexes.iter().map(|(tree, indexes)| (*tree, indexes.as_slice()))
    }

    /// The layout of a state that is up to date.
    pub(crate) fn layout(&self) -> Layout {
        Layout {
            migrations: self.migrations.iter().map(|migration| migration.name.to_owned()).collect(),
            indexes: self.indexes.values().flatten().map(|index| (index.prefix(), index.version())).collect(),
        }
    }
}
