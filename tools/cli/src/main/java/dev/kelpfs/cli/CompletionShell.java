package dev.kelpfs.cli;

import dev.kelpfs.cli.CompletionWords.Entry;
import dev.kelpfs.cli.CompletionWords.Word;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The supported shells, each with its completion script format. */
enum CompletionShell {
    BASH("bash", ".local/share/bash-completion/completions/weed", "open a new shell") {
        @Override
        String script(CompletionWords words) {
            StringBuilder cases = new StringBuilder();
            for (Entry command : words.commands()) {
                cases.append("        ")
                        .append(command.name())
                        .append(") flags='")
                        .append(flags(command.flags()))
                        .append("' ;;\n");
            }
            return MARK + """

                    _weed() {
                        local current=${COMP_WORDS[COMP_CWORD]} command= word i flags
                        local commands='%s'
                        for ((i = 1; i < COMP_CWORD; i++)); do
                            word=${COMP_WORDS[i]}
                            case $word in -* | =) continue ;; esac
                            case " $commands " in *" $word "*) command=$word; break ;; esac
                        done
                        case $command in
                    %s        '') flags='%s' ;;
                        *) flags= ;;
                        esac
                        if [[ $current == -* ]]; then
                            COMPREPLY=($(compgen -W "$flags" -- "$current"))
                            [[ ${COMPREPLY[0]} == *= ]] && compopt -o nospace 2>/dev/null
                        elif [[ -z $command || $command == help ]]; then
                            COMPREPLY=($(compgen -W "$commands" -- "$current"))
                        else
                            COMPREPLY=($(compgen -f -- "$current"))
                        fi
                    }
                    complete -o default -F _weed weed ./weed
                    """.formatted(names(words), cases, flags(words.globalFlags()));
        }
    },
    ZSH(
            "zsh",
            ".zsh/completions/_weed",
            "add fpath=(~/.zsh/completions $fpath) before compinit in ~/.zshrc, then open a new shell") {
        @Override
        String script(CompletionWords words) {
            StringBuilder cases = new StringBuilder();
            for (Entry command : words.commands()) {
                cases.append("        ")
                        .append(command.name())
                        .append(")\n            _arguments \\\n")
                        .append(specs(command.flags()))
                        .append("                '*:file:_files' ;;\n");
            }
            String commands = words.commands().stream()
                    .map(command -> "        '" + command.name() + ":" + quoted(command.summary()) + "'\n")
                    .collect(Collectors.joining());
            return "#compdef weed\n" + MARK + """

                    _weed() {
                        local -a commands
                        commands=(
                    %s    )
                        local curcontext=$curcontext state line
                        _arguments -C \\
                    %s            '1:command:->command' '*::argument:->argument'
                        case $state in
                        command) _describe command commands ;;
                        argument)
                            case $words[1] in
                            help) _describe command commands ;;
                    %s        esac ;;
                        esac
                    }
                    _weed "$@"
                    """.formatted(commands, specs(words.globalFlags()), cases);
        }
    },
    FISH("fish", ".config/fish/completions/weed.fish", "open a new shell") {
        @Override
        String script(CompletionWords words) {
            StringBuilder script = new StringBuilder(MARK).append("\ncomplete -c weed -f\n");
            String none = "not __fish_seen_subcommand_from " + names(words);
            words.globalFlags().forEach(shellName -> script.append(line(none, shellName)));
            for (Entry command : words.commands()) {
                script.append("complete -c weed -n '")
                        .append(none)
                        .append("' -a '")
                        .append(command.name())
                        .append("' -d '")
                        .append(quoted(command.summary()))
                        .append("'\n");
                String chosen = "__fish_seen_subcommand_from " + command.name();
                script.append("complete -c weed -n '").append(chosen).append("' -F\n");
                command.flags().forEach(shellName -> script.append(line(chosen, shellName)));
            }
            return script.toString();
        }

        private String line(String condition, Word shellName) {
            return "complete -c weed -n '" + condition + "' -o '"
                    + shellName.flag().substring(1) + "'" + (shellName.takesValue() ? " -r" : "") + " -d '"
                    + quoted(shellName.help()) + "'\n";
        }
    };

    /** First line of the generated scripts, used to recognize an installed one. */
    static final String MARK = "# Completion of the weed command, made by 'weed autocomplete'.";

    private final String shellName;
    private final String relativePath;
    private final String nextStep;

    CompletionShell(String shellName, String relativePath, String nextStep) {
        this.shellName = shellName;
        this.relativePath = relativePath;
        this.nextStep = nextStep;
    }

    abstract String script(CompletionWords words);

    /** Finds a shell by its name or executable path. */
    static Optional<CompletionShell> named(String name) {
        String base = name.substring(name.lastIndexOf('/') + 1);
        return Arrays.stream(values())
                .filter(shell -> shell.shellName.equals(base))
                .findFirst();
    }

    /** Returns the file from which the shell loads a user's completion script. */
    Path file(Path home) {
        return home.resolve(relativePath);
    }

    /** Returns the instruction to show after installation. */
    String nextStep() {
        return nextStep;
    }

    private static String names(CompletionWords words) {
        return words.commands().stream().map(Entry::name).collect(Collectors.joining(" "));
    }

    private static String flags(List<Word> words) {
        return words.stream()
                .map(shellName -> shellName.flag() + (shellName.takesValue() ? "=" : ""))
                .collect(Collectors.joining(" "));
    }

    private static String specs(List<Word> words) {
        return words.stream()
                .map(shellName -> "                '" + shellName.flag() + (shellName.takesValue() ? "=" : "") + "["
                        + quoted(shellName.help()) + "]" + (shellName.takesValue() ? ":value:_files" : "") + "' \\\n")
                .collect(Collectors.joining());
    }

    /** Sanitizes text for use inside single quotes by removing characters that are special to shells. */
    private static String quoted(String text) {
        return text.replace("'", "").replace("[", "(").replace("]", ")").replace(":", ",");
    }
}
