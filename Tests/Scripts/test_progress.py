"""The progress that Scripts/build shows, with SwiftPM's output and build manifest in their real formats."""

import json

from project import ProjectTest

OBJECTS = ["Text.build/A.swift.o", "Text.build/B b.swift.o", "CFiles.build/files.c.o"]
DEBUG = """
echo '[900/1000] Fetching swift-nio'; echo 'Building for debugging...'; echo '[0/2] Write sources'
step '[1/2] Compiling Text A.swift' Text.build/A.swift.o
step '[2/3] Compiling Text B b.swift' 'Text.build/B b.swift.o'
step '[3/4] Wrapping AST for Text for debugging' Text.build/Text.swiftmodule.o
step '[4/5] Compiling CFiles files.c' CFiles.build/files.c.o
echo "Build of product 'interlock' complete! (1.00s)"
"""
WHOLE_MODULE = """
echo 'Building for production...'
step '[1/2] Compiling Text A.swift' Text.build/A.swift.o 'Text.build/B b.swift.o'
step '[2/3] Compiling CFiles files.c' CFiles.build/files.c.o
"""
# Each step waits for its line of progress, so that the next step's files are not counted early.
STEP = """
steps=0
step() {
    (cd objects && touch "${@:2}")
    echo "$1"
    steps=$((steps + 1))
    until [ "$(grep -c 'so far' shown)" -ge $steps ] || [ $SECONDS -gt 60 ]; do sleep 0.01; done
}
"""
WITHOUT_TOTAL = ["step 1", "step 2", "step 3", "step 4"]


def of_three(*counts: int) -> list[str]:
    return [f"{count} of 3 files compiled" for count in counts]


class Progress(ProjectTest):
    def plan(self, folder: str, product: str = "interlock") -> None:
        products = {"interlock-bench": ["Bench.build/C.swift.o"], product: [*OBJECTS, "Text.build/Text.swiftmodule.o"]}
        manifest = "commands:\n"
        for name, objects in products.items():
            inputs = ["<link-file-list>", *(f"{self.project}/objects/{path}" for path in objects)]
            manifest += f'  "{self.project}/objects/{name}.product/Objects.LinkFileList":\n'
            manifest += f"    tool: write-auxiliary-file\n    inputs: {json.dumps(inputs, separators=(',', ':'))}\n\n"
        self.write(f"{folder}.yaml", manifest)

    def progress(self, build: str, command: str = "Scripts/build --product interlock") -> list[str]:
        self.stand_in("swift", STEP + build)
        script = f"mkdir -p objects/{{Text,CFiles}}.build; {command} >shown; cat shown"
        status, lines = self.shell(script, BUILD_PROGRESS_SECONDS="0")
        self.assertEqual(status, 0, lines)
        return [line.strip().split(",")[0] for line in lines[1:] if not line.startswith("  took")]

    def test_the_total_of_a_first_build_is_constant_and_is_reached(self) -> None:
        self.plan(".build/debug")
        self.assertEqual(self.progress(DEBUG), of_three(1, 2, 2, 3))

    def test_a_release_build_counts_all_files_of_a_module(self) -> None:
        self.plan(".build/release")
        self.assertEqual(self.progress(WHOLE_MODULE, ". Scripts/lib/build.bash; build_release"), of_three(2, 3))

    def test_only_the_first_build_of_the_tests_has_a_total(self) -> None:
        self.plan(".build/debug", "interlockPackageTests")
        command = ". Scripts/lib/build.bash; build_tests tests GateTests"
        self.assertEqual(self.progress(WHOLE_MODULE, command), of_three(2, 3))
        self.write(".build/debug/interlockPackageTests.xctest", "")
        self.assertEqual(self.progress(WHOLE_MODULE, command), ["step 1", "step 2"])

    def test_cached_packages_count_as_compiled(self) -> None:
        self.plan(".build/debug")
        self.write("objects/CFiles.build/files.c.o", "")
        self.assertEqual(self.progress(DEBUG), of_three(2, 3, 3, 3))

    def test_an_incremental_build_has_no_total(self) -> None:
        self.plan(".build/debug")
        self.write(".build/debug/interlock", "")
        self.assertEqual(self.progress(DEBUG), WITHOUT_TOTAL)

    def test_a_build_of_several_products_has_no_total(self) -> None:
        self.plan(".build/debug")
        self.assertEqual(self.progress(DEBUG, "Scripts/build --build-tests"), WITHOUT_TOTAL)

    def test_without_a_manifest_there_is_no_total(self) -> None:
        self.assertEqual(self.progress(DEBUG), WITHOUT_TOTAL)

    def test_a_failed_build_keeps_its_messages_and_its_status(self) -> None:
        self.stand_in("swift", "echo 'A.swift:1:1: error: expected expression'; exit 1")
        status, lines = self.shell("Scripts/build --product interlock")
        self.assertEqual((status, lines[1]), (1, "A.swift:1:1: error: expected expression"))
