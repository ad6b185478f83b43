import Foundation
import InterlockAPI
import KubeCore
import Testing

@testable import InterlockCheck
@testable import InterlockPrices

@Suite("Price lists as spreadsheets and users write them")
struct PriceListFormTests {
    private static let heading = "instanceType,gpuClass,gpus,region,capacityType,hourly,until"
    private static let rows = [
        "p5.48xlarge,nvidia-h100-80gb,8,us-east-1,OnDemand,1255.04,2025-06-01",
        "Standard_ND96isr_H100_v5,nvidia-h100-80gb,8,westeurope,Spot,55.125,2026-02-13", "g6.xlarge,,,,,0.8048,",
    ]
    private static let plain = ([heading] + rows).joined(separator: "\n") + "\n"

    private static func reading(_ text: String, currency: String = "USD") -> (book: PriceImport, errors: [String]) {
        let (book, errors) = PriceImport.reading(
            csv: SourceText(name: "p.csv", bytes: Array(text.utf8)), name: "a", currency: currency)
        return (book, errors.map(\.description))
    }

    struct Form: CustomTestStringConvertible, Sendable {
        let testDescription: String
        let text: String

        init(_ description: String, _ changes: (String, String)..., to text: String = plain) {
            testDescription = description
            self.text = changes.reduce(text) { $0.replacing($1.0, with: $1.1) }
        }
    }

    private static let german = plain.replacing(",", with: ";").replacing("1255.04", with: "1.255,04")
        .replacing("55.125", with: "55,125").replacing("0.8048", with: "0,8048")

    static let forms = [
        Form("semicolons", (",", ";")), Form("tabs", (",", "\t")), Form("bars", (",", "|")),
        Form("decimal commas between semicolons", to: german),
        Form("no-break blanks between thousands", ("1.255,04", "1\u{202F}255,04 €"), to: german),
        Form("Swiss apostrophes", ("1255.04", "1’255.04")),
        Form("thousands of an English spreadsheet", ("1255.04", "\"$1,255.04\"")),
        Form("a currency's code", ("1255.04", "USD 1255.04")),
        Form("exponents", ("1255.04", "1.25504E+03"), ("0.8048", "8.048e-1")),
        Form("Arabic digits", ("0.8048", "٠.٨٠٤٨")),
        Form("days first", ("2025-06-01", "01/06/2025"), ("2026-02-13", "13/02/2026")),
        Form("months first", ("2025-06-01", "6/1/2025"), ("2026-02-13", "2/13/2026")),
        Form("days with dots", ("2025-06-01", "1.6.2025"), ("2026-02-13", "13.02.2026")),
        Form("years with slashes", ("2025-06-01", "2025/6/1"), ("2026-02-13", "2026/02/13 0:00")),
        Form("names of months", ("2025-06-01", "1-Jun-2025"), ("2026-02-13", "\"February 13, 2026\"")),
        Form("a heading in words", ("instanceType,gpuClass", "Instance Type,GPU class"), ("hourly", "HOURLY")),
        Form("capitals in names", ("p5.48xlarge", "P5.48XLARGE"), ("nvidia-h", "NVIDIA-H"), ("us-e", "US-E")),
        Form("a no-break blank behind a name", ("us-east-1", "us-east-1\u{A0}")),
        Form("typographic quotes around a name", ("us-east-1", "“us-east-1”")),
        Form("words for a capacity type", ("OnDemand", "on-demand"), ("Spot", "SPOT")),
        Form("words for nothing", ("g6.xlarge,,,,,", "g6.xlarge,-,–,any,*,")),
        Form("whole numbers with a point", (",8,", ",8.0,")),
        Form("an empty column behind the last", ("\n", ",\n")),
        Form("separators left out behind the last value", ("0.8048,", "0.8048")),
        Form("rows of separators and of blanks", ("g6", ",,,,,,\n   \ng6")),
        Form(
            "quotes everywhere, and blanks before them", (",", "\" , \""), ("\n", "\"\n\""),
            to: "\"\(plain.dropLast())\""),
        Form("a title and a line for Excel", to: "sep=,\nPrices of 5\" cards,,\n,,\n\(plain)"),
    ]

    @Test("each gives the same PriceBook", arguments: forms)
    func reads(_ form: Form) {
        let expected = Self.reading(Self.plain)
        #expect(expected.errors == [] && expected.book.prices.count == 3)
        // The euro is a German list's.
        let currency = form.text.contains("€") ? "EUR" : "USD"
        let (book, errors) = Self.reading(form.text, currency: currency)
        #expect(errors == [])
        #expect(book.prices == expected.book.prices, "\(form.text)")
        #expect(book.facts == expected.book.facts)
    }

    @Test(
        "an ambiguous amount or day is one error, with what to write",
        arguments: [
            (
                "instanceType;hourly\na;1.255\nb;98\nc;2.500",
                "p.csv:2: hourly: is \"1.255\" 1255 or 1.255? Write it as 1255 or 1.2550"
            ),
            (
                "instanceType;hourly\na;7\nb;1,255",
                "p.csv:3: hourly: is \"1,255\" 1255 or 1.255? Write it as 1255 or 1.2550"
            ),
            (
                "instanceType;hourly\na;98,32\nb;55.1",
                "p.csv:2: hourly: \"98,32\" has a decimal comma, but \"55.1\" in line 3 has a decimal point; use points"
            ),
            (
                "instanceType,hourly,from\na,1,02/01/2026\nb,1,03/04/2026",
                "p.csv:2: is \"02/01/2026\" 2026-01-02 or 2026-02-01? Write the date in this format"
            ),
            (
                "instanceType,hourly,from\na,1,13/01/2026\nb,1,01/13/2026",
                "p.csv:3: \"01/13/2026\" begins with the month, but \"13/01/2026\" in line 2 with the day; write both as 2026-11-01"
            ),
        ])
    func questions(text: String, question: String) {
        #expect(Self.reading(text).errors == [question])
    }

    @Test(
        "in a comma-separated list, the point is the decimal separator, and equal days and months are not ambiguous"
    )
    func documented() {
        let (book, errors) = Self.reading("instanceType,hourly,from\na,1.255,01/01/2026\n")
        #expect(errors == [])
        #expect(book.prices.map(\.hourly.description) == ["1.255"])
        #expect(book.prices.map(\.from) == [Timestamp(parsing: "2026-01-01T00:00:00Z")])
    }

    @Test(
        "impossible names, and values that a spreadsheet has rounded or added, are errors with their line",
        arguments: [
            ("region,instanceType,hourly\nWest Europe,a,1", "region: \"West Europe\" is not a valid name"),
            ("instanceType,hourly,region\na,98,32", "region: \"32\" is not a valid name"),
            ("gpuClass,hourly\nNVIDIA H100,1", "gpuClass: \"NVIDIA H100\" is not a valid name"),
            ("instanceType,hourly\nSTANDARD_ND96ISR_H100_V5,1", "is not a valid name"),
            ("instanceType,hourly\na,1.26E+03", "\"1.26E+03\" is not an amount"),
            ("instanceType,hourly\na,98 €", "\"98 €\" is not an amount in USD"),
            ("instanceType,hourly,from\na,1,46327", "from: \"46327\" is a spreadsheet's serial date number"),
            ("instanceType,hourly,from\na,1,31.02.2026", "from: \"31.02.2026\" is not a time"),
            ("instanceType,hourly\na,1\nTotal,1", "p.csv:3: instanceType: \"Total\" starts a total row"),
        ])
    func refused(text: String, words: String) {
        let errors = Self.reading(text).errors
        #expect(errors.count == 1 && errors[0].contains(words), "\(errors)")
    }

    @Test(
        "a currency's own sign belongs to its amounts",
        arguments: [("BRL", "R$ 1.255,04"), ("PLN", "1 255,04 zł"), ("CHF", "Fr. 1'255.04"), ("USD", "US$1,255.04")])
    func currencies(code: String, amount: String) {
        let (book, errors) = Self.reading("instanceType;hourly\na;\(amount)\n", currency: code)
        #expect(errors == [])
        #expect(book.prices.map(\.hourly.description) == ["1255.04"])
    }

    @Test("a private region can have capitals")
    func ownRegion() {
        #expect(Self.reading("instanceType,region,hourly\na,DC-East-1,1").book.prices.map(\.region) == ["DC-East-1"])
    }

    @Test("a workbook, and text in another encoding, have a message of their own")
    func notText() {
        func errors(_ bytes: [UInt8]) -> [String] {
            PriceImport.reading(csv: SourceText(name: "p.csv", bytes: bytes), name: "a", currency: "USD").errors
                .map(\.description)
        }
        #expect(
            errors([0x50, 0x4B, 3, 4, 20, 0]) == [
                "p.csv: this is a workbook; save it from the spreadsheet as CSV in UTF-8"
            ])
        #expect(
            errors(Array("instanceType,hourly\na,1\nb".utf8) + [0xA0])
                == ["p.csv:3: the text is neither UTF-8 nor UTF-16; save the file as UTF-8"])
    }

    @Test(
        "an amount whose comma spills into the next column is an error",
        arguments: [
            ("comment", "2,140.50"), ("comment", "31,75"), ("notes", "$2,140.50 per hour"), ("notes", "2.140,50"),
            ("gpuName", "31,75"), ("gpus", "31,08"),
        ])
    func spilled(column: String, cells: String) {
        let errors = Self.reading("instanceType,hourly,\(column)\na,\(cells)\n").errors
        #expect(errors.count == 1 && errors[0].contains("splits into two cells"), "\(errors)")
    }

    @Test(
        "zeros and binary noise after the sixth place, and notes that begin with a digit, change no amount",
        arguments: [
            ("31.7500000000,", "31.75"), ("0.30000000000000004,", "0.30"), ("2.9999999999999996,", "3"),
            ("31.75,8 GPUs", "31.75"), ("31,8x H100", "31"), ("31,2026-02-01", "31"), ("0.1234567,", nil),
            ("0.00000000001,", nil), ("0.3333333333333333,", nil),
        ] as [(String, String?)])
    func places(cells: String, hourly: String?) {
        let prices = Self.reading("instanceType,hourly,notes\na,\(cells)\n").book.prices
        #expect(prices.first?.hourly.description == hourly)
    }

    @Test("the other mark before three digits is a thousand only if the list groups its thousands so")
    func slip() {
        #expect(
            Self.reading("instanceType;hourly\na;0.526\nb;3,912").errors == [
                "p.csv:3: hourly: is \"3,912\" 3912 or 3.912? Write it as 3912 or 3.9120"
            ])
        #expect(Self.reading("instanceType;hourly\na;0,526\nb;3.912").errors.first?.hasSuffix("or 3,9120") == true)
        let prices = Self.reading("instanceType;hourly\na;1,200.5\nb;3,912").book.prices
        #expect(prices.map(\.hourly.description) == ["1200.50", "3912"])
    }

    @Test("prices for the same nodes and time are found in any order of the lines")
    func periods() {
        let rows = [2030, 2026, 2034, 2028, 2032].map { "a,1,\($0)-01-01,\($0 + 1)-01-01" }
        let text =
            (["instanceType,hourly,from,until"] + rows + ["a,1,2027-01-01,2028-01-01", "a,1,2032-06-01,2033-06-01"])
        #expect(
            Self.reading(text.joined(separator: "\n")).errors == [
                "p.csv:8: this price is for the same nodes and time as line 6"
            ])
    }
}
