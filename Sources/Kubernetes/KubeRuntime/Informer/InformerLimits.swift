/// Time and memory limits of an informer.
public struct InformerLimits: Sendable {
    public var backoff: Backoff
    /// A watch without an event for this time counts as dead. Must be longer than the watch timeout of the source.
    public var idleLimit: Duration
    /// How long to wait for an answer: a page of a list, the start of a watch, the next object of a streaming list.
    /// Longer than the server's own request limit of 60 seconds.
    public var answerLimit: Duration
    /// How many objects stay decoded. The others are decoded each time they are read.
    public var decodedObjects: Int
    /// After this time without news, the informer asks the server whether the cache is current. Longer than the minute
    /// between two bookmarks, so that servers that send them are not asked.
    public var quietLimit = Duration.seconds(70)
    /// How long a watch may take to deliver what a list has shown. After that, the collection is listed again.
    var catchUpLimit = Duration.seconds(15)

    public init(
        backoff: Backoff = .connection, idleLimit: Duration = .seconds(295), answerLimit: Duration = .seconds(65),
        decodedObjects: Int = 512
    ) {
        self.backoff = backoff
        self.idleLimit = idleLimit
        self.answerLimit = answerLimit
        self.decodedObjects = decodedObjects
    }
}
