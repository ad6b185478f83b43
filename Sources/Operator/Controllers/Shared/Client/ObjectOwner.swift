/// Marks code that writes Interlock's own objects, from admitted values or as its own records.
///
/// All conformances are declared in ObjectOwners.swift, so that one file shows who has this permission.
protocol ObjectOwner {}
