import InterlockAPI
import JSON
import Machines
import Testing

@testable import InterlockPrices

@Suite("Price lists in the clouds' own formats")
struct CloudPriceListTests {
    private typealias Lists = CloudLists

    @Test(
        "each of AWS's formats gives the plain Linux prices of accelerators, however the bytes arrive",
        arguments: [CloudLists.offerFile, CloudLists.offerTable, CloudLists.getProducts], [1, 7, 1 << 20])
    func aws(text: String, portion: Int) {
        let (book, prices, errors) = Lists.read(["\u{FEFF}" + text], of: .aws, portion: portion)
        #expect(errors == [])
        #expect(prices == ["g5.xlarge eu-west-1 1.006", "inf2.xlarge eu-west-1 0.758201", "q1.large eu-west-1 3"])
        #expect(book.facts.map(\.gpuClass) == ["nvidia-a10g-24gb", "aws-inferentia2"])
        #expect(book.facts.map(\.resource) == [nil, "aws.amazon.com/neuron"])
        #expect(book.text.contains("add those that pools use to instanceTypes: q1.large"))
        #expect(book.origin == PriceSource(name: "AWS Price List", date: "2026-09-01") && book.schemaErrors.isEmpty)
    }

    @Test("of Azure's offers for one machine, only Linux on demand counts")
    func azure() {
        let others: [[String: JSONValue]] = [
            ["productName": "Virtual Machines NCasT4 v3 Series Windows"],
            ["productName": "Virtual Machines NCas Srs Win"],
            ["skuName": "NC4as T4 v3 Spot"], ["meterName": "NC4as T4 v3 Low Priority"], ["type": "Reservation"],
            ["type": "DevTestConsumption"], ["productName": "NCasT4 v3 Series Cloud Services"],
            ["effectiveEndDate": "2020-01-01T00:00:00Z"], ["armSkuName": "Standard_D4s_v5"], ["serviceName": "Storage"],
        ]
        let pages =
            Lists.azurePage(others.map { Lists.azure(9, $0) }, next: "https://example.com/2")
            + "\n" + Lists.azurePage([Lists.azure(0.658), Lists.azure(0.5)])
        let (book, prices, errors) = Lists.read([pages], of: .azure)
        #expect(errors == [] && prices == ["Standard_NC4as_T4_v3 westeurope 0.658"])
        #expect(book.currency == "EUR" && book.facts.map(\.gpuClass) == ["nvidia-t4"])
    }

    @Test("a Google machine costs its cores, memory, GPUs and local disks, which can be on different pages")
    func google() {
        let first = [
            Lists.sku("A2 Instance Core running in Americas", 0.03),
            Lists.sku("A2 Instance Ram running in Americas", 0.004, unit: "GiBy.h"),
            Lists.sku("G2 Instance Core running in Americas", 0.02),
            Lists.sku("Nvidia L4 GPU running in Americas", 0.5),
            Lists.sku("N1 Predefined Instance Core running in Americas", 0.03),
            Lists.sku("N1 Predefined Instance Ram running in Americas", 0.004, unit: "GiBy.h"),
        ]
        let second = [
            Lists.sku("Nvidia Tesla A100 80GB GPU running in Americas", 3.9),
            Lists.sku("Nvidia Tesla A100 80GB GPU attached to DWS Defined Duration VMs running in Americas", 9),
            Lists.sku("Nvidia Tesla A100 80GB GPU running in Americas", 9, usage: "Commit1Yr"),
            Lists.sku("SSD backed Local Storage", 0.073, unit: "GiBy.mo"),
            Lists.sku("Nvidia Tesla T4 GPU running in Americas", 0.35),
        ]
        let (book, prices, errors) = Lists.read(
            [Lists.googlePage(first, next: "2"), Lists.googlePage(second)], of: .google,
            attach: ["n1-standard-8:nvidia-tesla-t4:2"])
        #expect(errors == [] && book.origin?.date == "2026-09-02")
        // 12 × 0.03 + 170 × 0.004 + 3.9 + 375 × 0.073 / 730. G2 lacks its memory, and the other A2 their GPUs.
        #expect(prices.first == "a2-ultragpu-1g us-central1 4.9775" && prices.count == 5)
        #expect(prices.last == "n1-standard-8 us-central1 1.06")
    }

    @Test("the machines whose parts are added up have the GPUs of Interlock's table")
    func shapes() {
        for (type, shape) in GoogleShape.machines {
            #expect(MachineType(type).map { Double($0.gpus) } == shape.parts.last?.quantity.rounded(.up), "\(type)")
        }
    }

    @Test(
        "a file of another shape is named, and the other files count",
        arguments: [
            ("", "is empty"), ("<html>", "is not JSON"), (#"{"Error": {"Code": 1}}"#, "has the keys Error"),
            (#"{"skus": []}"#, "is a price list for Google Cloud; import it with --google"),
            (CloudLists.offerFile, "import it with --aws"),
            (#"{"Items": [1, {}]}"#, "2 of 2 items in an unexpected format"),
            (#"{"Items": {}}"#, "is not in the format of the cloud's price list"),
            (#"{"Items": [{"a": "#, "is truncated"),
            (#"{"Items": [{"a" 1}]}"#, "is not valid JSON"), (#"{"Items": [,]}"#, "is not valid JSON"),
            (CloudLists.azurePage([CloudLists.azure(1, ["currencyCode": "USD"])]), "import one currency"),
        ])
    func shape(text: String, message: String) {
        let (_, prices, errors) = Lists.read([Lists.azurePage([Lists.azure(0.658)]), text], of: .azure)
        #expect(errors.count == 1 && errors[0].hasPrefix("file2: ") && errors[0].contains(message), "\(errors)")
        #expect(prices == ["Standard_NC4as_T4_v3 westeurope 0.658"])
    }

    @Test("what is no list of EC2 is named")
    func otherService() {
        for text in [Lists.offerFile, Lists.offerTable, Lists.getProducts] {
            let errors = Lists.read([text.replacing("AmazonEC2", with: "AmazonRDS")], of: .aws).errors
            #expect(errors == ["file1: has prices for AmazonRDS; provide the price list for AmazonEC2"])
        }
        #expect(Lists.read(["instanceType,hourly\na,1\n"], of: .aws).errors.first?.contains("neither JSON nor") == true)
    }

    @Test("a JSON file that ends anywhere early is an error")
    func cut() {
        let text = Array(Lists.offerFile.utf8)
        for length in stride(from: 0, to: text.count, by: 61) {
            let errors = Lists.read([String(decoding: text[..<length], as: UTF8.self)], of: .aws, portion: 512).errors
            #expect(errors.first?.hasPrefix("file1: ") == true, "\(length)")
        }
    }

    @Test("a missing page, a missing region and entries that cannot be read are named")
    func incomplete() {
        let odd = [Lists.azure(-1), Lists.azure(1e300), Lists.azure(1, ["armRegionName": "a\nb"])]
        let page = Lists.azurePage(odd + [Lists.azure(0.658)], next: "https://example.com/2")
        let (_, prices, errors) = Lists.read([page], of: .azure, regions: ["westeurope", "eastus"])
        #expect(prices.count == 1 && errors.count == 3)
        for clause in ["no price in eastus", "omitted 3 entries", "last page is missing"] {
            #expect(errors.contains { $0.contains(clause) }, "\(errors)")
        }
    }

    @Test("an item is not kept in memory beyond its limit")
    func huge() {
        let text = "{\"Items\": [\"" + String(repeating: "a", count: ListInput.maximumPiece + 1)
        #expect(Lists.read([text], of: .azure, portion: 1 << 20).errors.first?.contains("more than 4 MiB") == true)
    }
}
