import ArgumentParser

struct CompletionCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "completion",
        abstract: "Print a shell completion script.",
        discussion: """
            The packages install these scripts. To install one manually:

              source <(interlock completion bash)
              interlock completion zsh > "${fpath[1]}/_interlock"
              interlock completion fish > ~/.config/fish/completions/interlock.fish
            """)

    enum Shell: String, ExpressibleByArgument, CaseIterable {
        case bash, zsh, fish
    }

    @Argument(help: "Your shell.")
    var shell: Shell

    func run() throws {
        let target: CompletionShell =
            switch shell {
            case .bash: .bash
            case .zsh: .zsh
            case .fish: .fish
            }
        print(Interlock.completionScript(for: target))
    }
}
