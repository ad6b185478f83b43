import CDataFiles
import Text

/// The look of the page.
enum ScanStyle {
    /// It is escaped like any text, which a browser does not undo here. So it has no quotes and no signs of markup.
    static let sheet: String = String(embedded: il_scan_style())
}
