package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that the main source states its problems as values, and that no module reads another's messages. */
class ProblemsTest {
    private static final String LITERAL = "\"(?:\\\\.|[^\"\\\\\\n])*+\"";
    private static final Pattern NO_CODE = Pattern.compile("(?m)^ *(/?\\*|//).*|\"\\s*\\+\\s*\"");
    private static final Pattern TEMPLATE = Pattern.compile(
            "\\b(?:Code\\.[A-Z_]+\\s*\\.(?:of|error|warn)\\(|Text\\.format\\(|\\w*(?:Row|Value)Exception\\.of\\(|SettingException\\.of\\([^,]*,)\\s*+(?<constant>(?:"
                    + LITERAL + "|\\w*[tT]emplate)\\s*[,)])?");
    private static final Pattern NAMED_SETTING = Pattern.compile("\\{(?!field\\.|producer\\.)(\\w+(?:\\.\\w+)+)[=}]");
    private static final Pattern PLAIN_MESSAGE =
            Pattern.compile("(?:new \\w+Exception|LOG\\.warn)\\([^;\"]*+((?:" + LITERAL + "[^;\"]*+)+);");
    private static final Pattern SETTING_AS_WORDS = Pattern.compile("(?<=[ (])\\w+(?:\\.\\w+)++(?=[= ,;:)\"])");
    private static final Pattern PARSING = Pattern.compile(
            "(?:getMessage|\\bmessage|\\bcause|\\breason)\\(\\)\\)?\\s*\\.(?:contains|matches|startsWith|endsWith|split|replace(?!All\\(\"\\\\\\\\s))|matcher\\([\\w.(]*(?:getMessage|\\.message)\\(");

    /** They read the messages of a library or converter, or of a worker that may be Apache Kafka's or of an earlier release. */
    private static final Set<String> ADAPTERS = Set.of(
            "CodeUpload",
            "CompilerMessage",
            "ErrorMapper",
            "KafkaCluster",
            "MissingAclException",
            "OffsetChange",
            "OffsetClient",
            "PayloadDecoder",
            "ViewQuery");

    /** They replace characters or a path, whatever the message says. */
    private static final Set<String> CLEANERS = Set.of("ConnectorsResource", "Installer");

    private static final Map<Path, String> SOURCES = new TreeMap<>();
    private static final Set<String> SETTINGS = new HashSet<>();

    /** The connectors' own tests keep the tables of their pages equal to their definitions. */
    @BeforeAll
    static void read() throws IOException {
        for (Path file : Checkout.files(Checkout.ROOT)) {
            Path path = Checkout.ROOT.relativize(file);
            if (path.toString().matches("(connect|pipeline|rows|server).*/src/main/.*\\.java")) {
                SOURCES.put(path, NO_CODE.matcher(Files.readString(file)).replaceAll(""));
            } else if (path.startsWith("docs/connectors") && path.toString().endsWith(".md")) {
                String[] parts = Files.readString(file).split("settings:(begin|end)", -1);
                Pattern.compile("(?m)^\\| `([^`]+)`")
                        .matcher(parts.length == 1 ? "" : parts[1])
                        .results()
                        .forEach(row -> SETTINGS.add(row.group(1)));
            }
        }
    }

    @Test
    void each_code_has_a_section_in_the_manual() throws IOException {
        assertThat(Files.readAllLines(Checkout.ROOT.resolve("docs/problems.md")))
                .filteredOn(line -> line.matches("## [A-Z_]+"))
                .isEqualTo(Stream.of(Code.values()).map(code -> "## " + code).toList());
    }

    @Test
    void each_template_is_a_constant() {
        assertThat(files("", TEMPLATE, call -> call.group(1) == null))
                .as("pass data as values for {}")
                .isEmpty();
    }

    @Test
    void the_templates_of_connectors_name_settings_that_exist() {
        assertThat(SETTINGS).hasSizeGreaterThan(200);
        assertThat(files(
                        "connectors",
                        NAMED_SETTING,
                        name -> !SETTINGS.contains(name.group(1))
                                && !name.group(1).equals("tasks.max")))
                .isEmpty();
    }

    @Test
    void no_message_of_a_connector_has_a_setting_as_plain_words() {
        assertThat(files("connectors", PLAIN_MESSAGE, call -> SETTING_AS_WORDS
                        .matcher(call.group(1))
                        .results()
                        .anyMatch(name -> SETTINGS.contains(name.group()))))
                .as("use a template, as in Text.format")
                .isEmpty();
    }

    @Test
    void only_adapters_parse_messages() {
        assertThat(files("", PARSING, call -> true))
                .filteredOn(path -> !path.startsWith("connectors"))
                .map(path -> path.getFileName().toString().replace(".java", ""))
                .filteredOn(name -> !CLEANERS.contains(name))
                .as("read the code and the terms of Problem.from(exception)")
                .isSubsetOf(ADAPTERS);
    }

    private static List<Path> files(String module, Pattern pattern, Predicate<MatchResult> isWrong) {
        return SOURCES.keySet().stream()
                .filter(path -> path.toString().startsWith(module))
                .filter(path -> pattern.matcher(SOURCES.get(path)).results().anyMatch(isWrong))
                .toList();
    }
}
