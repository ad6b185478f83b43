extension String {
    /// The text of a null-terminated UTF-8 file that a C module embeds, without its final newline.
    package init(embedded file: UnsafePointer<CChar>) {
        var text = String(cString: file)
        if text.last == "\n" { text.removeLast() }
        self = text
    }
}
