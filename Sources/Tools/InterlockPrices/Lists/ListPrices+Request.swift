import InterlockAPI
import Machines

extension ListPrices {
    /// What `prices import` takes from a cloud's list.
    package struct Request {
        var name: String
        /// Empty for all of the list.
        var regions: [String] = []
        var attached: [N1Node] = []
        /// What the list's currency must be.
        var currency: String?
        /// Instead of the list's own date.
        var day: String?

        package init(name: String, regions: [String] = [], attached: [N1Node] = [], currency: String?, day: String?) {
            (self.name, self.regions, self.attached) = (name, regions, attached)
            (self.currency, self.day) = (currency, day)
        }
    }

    /// One of Google's N1 machines with its GPUs.
    package struct N1Node: Hashable, Sendable {
        let instanceType: String
        let gpus: AttachedGPUs

        /// Reads `n1-standard-8:nvidia-tesla-t4:2`. The GPU has Google's name, or that of its class.
        package init?(parsing text: String) {
            let words = text.lowercased().split(separator: ":", omittingEmptySubsequences: false).map(String.init)
            guard words.count == 3, MachineType.acceptsAttachedGPUs(words[0]), FoundPrices.isName(words[0]),
                FoundPrices.isName(words[1]), let count = Int(words[2]), (1...8).contains(count)
            else { return nil }
            instanceType = words[0]
            gpus = AttachedGPUs(gpuClass: MachineType.gpuClass(ofGoogleAccelerator: words[1]) ?? words[1], count: count)
        }
    }

    /// The PriceBook has no prices if the errors leave none.
    ///
    /// - Parameter title: the name of this list in errors.
    package func book(
        of cloud: Cloud, for request: Request, from title: String
    ) -> (book: PriceImport, errors: [PriceImport.InputError]) {
        let empty = PriceImport(name: request.name, currency: currency, source: title)
        func errors(_ messages: [String]) -> [PriceImport.InputError] {
            messages.map { PriceImport.InputError(source: title, message: $0) }
        }
        let known = regions(of: cloud)
        if let other = request.currency, other != currency, !known.isEmpty {
            return (empty, errors(["the prices are in \(currency), and Interlock does not convert them to \(other)"]))
        }
        let asked = request.regions.isEmpty ? known : Set(request.regions.map(Self.plain)).sorted()
        let regions = asked.filter(known.contains)
        let wanted = regions.flatMap { region in
            instanceTypes(of: cloud, in: region).map { Wanted(instanceType: $0, region: region) }
                + request.attached.map { Wanted(instanceType: $0.instanceType, region: region, attached: $0.gpus) }
        }
        let (books, missing) = books(for: wanted, name: request.name)
        var messages = asked.filter { !known.contains($0) && !known.isEmpty }.map {
            "there is no price in \($0); the regions are \(known.joined(separator: ", "))"
        }
        for node in request.attached {
            let places = missing.filter { $0.instanceType == node.instanceType && $0.attached == node.gpus }.map(
                \.region)
            // Most regions lack most GPUs, which matters only where a user names the region.
            guard !places.isEmpty, !request.regions.isEmpty || places.count == regions.count else { continue }
            let place = request.regions.isEmpty ? "any region" : places.joined(separator: ", ")
            messages.append("there is no price for \(node.instanceType) with \(node.gpus.gpuClass) in \(place)")
        }
        guard let book = books.first else {
            let hint = cloud == .google && !known.isEmpty ? "; specify N1 instance types with --attach" : ""
            let none = "there is no on-demand price for a Linux instance type with accelerators" + hint
            return (empty, errors(messages.isEmpty ? [none] : messages))
        }
        guard book.prices.count <= PriceImport.maximumPrices, book.facts.count <= PriceImport.maximumFacts else {
            return (
                empty,
                errors(["\(book.prices.count) prices are too many for a PriceBook; select regions with --region"])
            )
        }
        return (book, errors(messages))
    }
}
