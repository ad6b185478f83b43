import Foundation
import InterlockAPI
import JSON
import KubeCore
import RepositoryRoot
import Testing
import YAML

@testable import InterlockCheck
@testable import InterlockPrices

@Suite("Price lists that become PriceBooks")
struct PriceImportTests {
    private func reading(_ text: String) -> (book: PriceImport, errors: [PriceImport.InputError]) {
        PriceImport.reading(
            csv: SourceText(name: "prices.csv", bytes: Array(text.utf8)), name: "aws", currency: "USD")
    }

    @Test("prices keep all their places, with their times and the GPUs of instance types")
    func wholeList() throws {
        let (book, errors) = reading(
            """
            \u{FEFF}instanceType,gpuClass,gpus,gpuName,region,capacityType,hourly,from,until\r
            p5.48xlarge,nvidia-h100-80gb,8,h100,us-east-1,OnDemand,98.32,,2025-06-01\r
            "p5.48xlarge",nvidia-h100-80gb,8,h100,us-east-1,OnDemand, 55.040001 ,2025-06-01T00:00:00Z,\r
            \r
            ,nvidia-l4-24gb,,,,,0.000001,,\r

            """)
        #expect(errors.map(\.description) == [])
        #expect(book.prices.map(\.hourly.description) == ["98.32", "55.040001", "0.000001"])
        #expect(book.prices.map(\.until) == [Timestamp(parsing: "2025-06-01T00:00:00Z"), nil, nil])
        #expect(book.prices.map(\.instanceType) == ["p5.48xlarge", "p5.48xlarge", nil])
        #expect(book.prices.map(\.gpuClass) == [nil, nil, "nvidia-l4-24gb"])
        #expect(book.facts.map(\.name) == ["p5.48xlarge"])
        #expect(book.facts.map(\.gpus) == [8])
        let document = try YAMLParser.documents(in: Array(book.text.utf8), source: "out")[0].value
        #expect(try PriceBook(json: document).spec.prices == book.prices)
    }

    @Test(
        "the PriceBook begins with the number of its prices and instance types",
        arguments: [
            ("instanceType,hourly\na,1", "# 1 price from prices.csv.\n"),
            ("instanceType,hourly\na,1\nb,1", "# 2 prices from prices.csv.\n"),
            (
                "instanceType,gpuClass,gpus,hourly\na,h100,8,1\nb,h100,8,1",
                "# 2 prices and 2 instance types from prices.csv.\n"
            ), ("instanceType,gpuClass,gpus,hourly\na,h100,8,1", "# 1 price and 1 instance type from prices.csv.\n"),
        ])
    func sizes(text: String, comment: String) {
        let book = reading(text).book.text
        #expect(book.hasPrefix(comment), "\(book)")
    }

    @Test(
        "each error has its line",
        arguments: [
            ("", ["prices.csv: the list is empty"]),
            (
                "instanceType,vCPU,hourly,Ort\na,4,1,",
                [
                    """
                    prices.csv:1: "vCPU", "Ort" are not known columns; use only instanceType, gpuClass, gpus, \
                    gpuName, region, capacityType, hourly, from, until
                    """
                ]
            ),
            ("instanceType\na", ["prices.csv:1: the column hourly is missing"]),
            ("hourly\n1", ["prices.csv:1: the column instanceType or gpuClass is missing"]),
            ("instanceType,hourly,hourly\na,1,1", ["prices.csv:1: the column hourly appears twice"]),
            ("instanceType,hourly", ["prices.csv:1: there are no prices below the column names"]),
            ("instanceType,hourly\na,1\nb,1,2", ["prices.csv:3: \"2\" is in a column without a name"]),
            ("instanceType,hourly\na,1\n,2", ["prices.csv:3: there is neither an instanceType nor a gpuClass"]),
            ("instanceType,hourly\na,", ["prices.csv:2: hourly: is missing"]),
            (
                "instanceType,hourly\n\"a\n\",1\nc,\"12 ,5\"",
                [
                    """
                    prices.csv:4: hourly: \"12 ,5\" is not an amount in USD; write digits with a decimal point \
                    and at most six decimal places, as in 98.32
                    """
                ]
            ),
            (
                "instanceType,hourly\na,1.0000001",
                [
                    """
                    prices.csv:2: hourly: \"1.0000001\" is not an amount in USD; write digits with a decimal \
                    point and at most six decimal places, as in 98.32
                    """
                ]
            ),
            (
                "instanceType,hourly\na,-1",
                [
                    """
                    prices.csv:2: hourly: \"-1\" is not an amount in USD; write digits with a decimal point and \
                    at most six decimal places, as in 98.32
                    """
                ]
            ),
            (
                "instanceType,capacityType,hourly\na,cheap,1",
                ["prices.csv:2: capacityType: \"cheap\" is not one of OnDemand, Spot, Reserved"]
            ),
            (
                "instanceType,hourly,from\na,1,soon",
                ["prices.csv:2: from: \"soon\" is not a time; write 2026-11-01 or 2026-11-01T00:00:00Z"]
            ),
            (
                "instanceType,hourly,from,until\na,1,2026-01-02,2026-01-02", ["prices.csv:2: until is not after from"]
            ),
            (
                "instanceType,gpuClass,hourly\na,h100,1",
                ["prices.csv:2: to define the GPUs of a, both gpuClass and gpus are needed"]
            ),
            ("gpuClass,gpus,hourly\nh100,8,1", ["prices.csv:2: gpus and gpuName need an instanceType"]),
            (
                "instanceType,gpuClass,gpus,hourly\na,h100,8.5,1",
                ["prices.csv:2: gpus: \"8.5\" is not a number from 1 to 64"]
            ),
            (
                "instanceType,gpuClass,gpus,region,hourly\na,h100,8,x,1\na,h100,4,y,1",
                ["prices.csv:3: the GPUs of a differ from those in line 2"]
            ),
            (
                "instanceType,hourly,until\na,1,2026-01-02\na,2,",
                ["prices.csv:3: this price is for the same nodes and time as line 2"]
            ),
            ("instanceType,hourly\n\"a,1", ["prices.csv:2: a quoted cell is not terminated; add the closing quote"]),
            (
                "instanceType,hourly\na\"b,1",
                [
                    """
                    prices.csv:2: there is a quote inside a cell; enclose the whole cell in quotes and double \
                    the quote
                    """
                ]
            ),
            (
                "instanceType,hourly\n\"a\"b,1",
                ["prices.csv:2: there is text after a quoted cell; end the cell with a separator"]
            ),
        ] as [(String, [String])])
    func mistakes(text: String, errors: [String]) {
        #expect(reading(text).errors.map(\.description) == errors)
    }

    @Test("bytes that are no text, and control characters, are not printed")
    func bytes() {
        let list = SourceText(name: "prices.csv", bytes: Array("instanceType,hourly\n".utf8) + [0xFF, 0x2C, 0x31])
        let errors = PriceImport.reading(csv: list, name: "a", currency: "USD").errors
        #expect(
            errors.map(\.description) == ["prices.csv:2: the text is neither UTF-8 nor UTF-16; save the file as UTF-8"])
        let escape = reading("instanceType,hourly\na,\u{1B}[2J").errors.map(\.description).joined()
        #expect(!escape.unicodeScalars.contains("\u{1B}"))
        let name = reading("instanceType,hourly\na\u{1B}[2J,1").errors.map(\.description).joined()
        #expect(name.contains("is not a valid name") && !name.unicodeScalars.contains("\u{1B}"))
    }

    @Test("two prices for the same nodes may follow each other")
    func following() {
        let (book, errors) = reading("instanceType,hourly,from,until\na,1,,2026-01-01\na,2,2026-01-01,\n")
        #expect(errors.isEmpty && book.prices.count == 2)
    }

    @Test("the example's PriceBook is the result of its price list, and can be applied")
    func example() throws {
        let folder = repositoryRoot.appending(path: "examples/prices")
        let list = SourceText(
            name: "aws-us-east-1.csv", bytes: Array(try Data(contentsOf: folder.appending(path: "aws-us-east-1.csv"))))
        let (book, errors) = PriceImport.reading(csv: list, name: "aws-us-east-1", currency: "USD")
        #expect(errors.map(\.description) == [])
        let file = try Data(contentsOf: folder.appending(path: "aws-us-east-1.yaml"))
        let kept = try YAMLParser.documents(in: Array(file), source: "aws-us-east-1.yaml")[0].value
        #expect(kept == book.document)
        #expect(book.schemaErrors.isEmpty)
    }
}
