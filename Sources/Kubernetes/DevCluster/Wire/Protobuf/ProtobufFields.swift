import CDataFiles
import Text

/// The field numbers of the messages that kubectl can send, from `k8s.io/api`.
///
/// Each line is one message. Lines with more indentation continue it. A field is `name#number`, then `[]` for a list,
/// `{}` for a map from strings, or `*` if an explicit zero counts, then its type: `s`tring, `i`nteger, `b`ool, b`y`tes,
/// `d`ouble, or the name of a message. The name `=` adds the message's fields to the parent. A prefix such as `apps.`
/// is the package. Statuses are left out, because clients do not send them.
enum ProtobufFields {
    static let table = String(embedded: il_protobuf_fields())
}
