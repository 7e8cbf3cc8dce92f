package dev.millrace.examples;

import static java.util.Map.entry;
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
    private static final String MESSAGE = "\\b(?:get\\w*Message|message|reason|cause|trace|error|warning|failure)\\b";
    private static final String SEARCH =
            "\\.(?:contains|includes|match|matches|startsWith|endsWith|split|replace\\w*|(?:lastI|i)ndexOf)\\(\\s*+";

    /** A search in a message, unless it is only for blanks, punctuation or control characters. */
    private static final Pattern PARSING =
            Pattern.compile("(?<!state\\()" + MESSAGE + "(?:[()\\s]|\\.toString|\\.toLowerCase\\([\\w.]*)*" + SEARCH
                    + "(?!\"(?:\\\\+(?:p\\{\\w+}|\\w)|[^\\w\"])*+\",)|\\.matcher\\([\\w.(]*" + MESSAGE);

    /** A search for a phrase, such as "not found" or "warning: ", in a text of any name. */
    private static final Pattern PHRASE = Pattern.compile(
            "(?:" + SEARCH + "|Pattern\\.compile\\(\\s*)\"[^\"\\n]*?(\\p{L}{2,}(?:(?: [a-z]{2,})+|: ))");

    /** Shorter phrases also occur by chance. */
    private static final int PHRASE_LENGTH_MIN = 12;

    /** The files that read messages without a code, each with the author of those messages. */
    private static final Map<String, String> ADAPTERS = Map.ofEntries(
            entry("ChannelFile|LocalOutput|TooManyOpenFiles", "the operating system, through a plain IOException"),
            entry("AcceptedTls|ConnectionFailure|HttpTransport", "the JDK's TLS and HTTP"),
            entry("CompilerMessage", "javac"),
            entry("HeapWatch|ProcessHalt", "the JVM, whose OutOfMemoryError also stands for a refused thread"),
            entry(
                    "BrokerAccess|LoadedStores|MechanismSettings|MissingAclException|RoutineLines|SendErrors",
                    "Kafka's clients"),
            entry("ValidationMessages", "Kafka's ConfigException"),
            entry("KafkaConnectErrors", "Kafka Connect, and workers of earlier releases"),
            entry("Traces|WithoutMessages", "the JVM, in the stack trace of a stored status"),
            entry("Failures", "the exceptions of any plugin, and Kafka's producer"),
            entry("AvroSchema|ConnectorJson|FrameParser|SchemaText", "Jackson"),
            entry("YamlMistakes", "the YAML parser"),
            entry("RateLimitWords", "the web APIs of GitHub and Google"),
            entry("ErrorMapper", "RESTEasy"),
            entry("Expression|SyntaxMistakes", "CEL"),
            entry("S3Failures", "the AWS SDK"),
            entry("Attempts|BulkOutcomes|Faults|RefusedException", "Elasticsearch"),
            entry("\\w+Dialect|H2Message", "its database"));

    /** The files that search any message for a text from elsewhere, and know none of its words. */
    private static final Map<String, String> SEARCHES = Map.of(
            "JobTester|TransformCase",
            "the error that a user's test expects",
            "ViewQuery",
            "a URL with a password",
            "RepeatCounts",
            "digits, to count similar lines of the log",
            "Text",
            "the problem that a wrapping exception quotes");

    private static final Map<Path, String> SOURCES = new TreeMap<>();
    private static final Set<String> SETTINGS = new HashSet<>();

    /** The connectors' own tests keep the tables of their pages equal to their definitions. */
    @BeforeAll
    static void read() throws IOException {
        for (Path file : Checkout.files(Checkout.ROOT)) {
            Path path = Checkout.ROOT.relativize(file);
            if (path.toString().matches("(?!examples|.*/vendor/).*/src/main/.*\\.(java|js)")) {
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
    void no_connector_advises_a_command_without_its_name() {
        assertThat(files("connectors", Pattern.compile("millrace (?:verify|reload|recompute)"), command -> true))
                .as("use Term.VERIFY")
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
        assertThat(files(
                        "connectors",
                        PLAIN_MESSAGE,
                        call -> SETTING_AS_WORDS
                                .matcher(call.group(1))
                                .results()
                                .anyMatch(name -> SETTINGS.contains(name.group()))))
                .as("use a template, as in Text.format")
                .isEmpty();
    }

    @Test
    void only_adapters_parse_messages() {
        // The planner of SQL and the databases' packages also search statements for phrases.
        Stream<Path> withPhrases = files("", PHRASE, call -> true).stream()
                .filter(path -> !path.startsWith("streams-sql") && !path.startsWith("connectors/jdbc"));

        assertThat(Stream.concat(files("", PARSING, call -> true).stream(), withPhrases))
                .filteredOn(path -> !isAmong(ADAPTERS, path) && !isAmong(SEARCHES, path))
                .as("read the code and the terms of Problem.from(exception)")
                .isEmpty();
    }

    @Test
    void no_adapter_looks_for_a_phrase_that_another_file_writes() {
        List<Path> others = SOURCES.keySet().stream()
                .filter(path -> !isAmong(ADAPTERS, path))
                .toList();

        // Our worker copies Kafka Connect's words for other clients.
        assertThat(SOURCES.keySet().stream()
                        .filter(path -> isAmong(ADAPTERS, path) && !path.endsWith("KafkaConnectErrors.java"))
                        .flatMap(path -> PHRASE.matcher(SOURCES.get(path)).results())
                        .map(call -> call.group(1))
                        .filter(phrase -> phrase.length() >= PHRASE_LENGTH_MIN))
                .filteredOn(phrase ->
                        others.stream().anyMatch(path -> SOURCES.get(path).contains(phrase)))
                .isEmpty();
    }

    private static boolean isAmong(Map<String, String> files, Path path) {
        return files.keySet().stream()
                .anyMatch(names -> path.getFileName().toString().matches("(" + names + ")\\.\\w+"));
    }

    private static List<Path> files(String module, Pattern pattern, Predicate<MatchResult> isWrong) {
        return SOURCES.keySet().stream()
                .filter(path -> path.toString().startsWith(module))
                .filter(path -> pattern.matcher(SOURCES.get(path)).results().anyMatch(isWrong))
                .toList();
    }
}
