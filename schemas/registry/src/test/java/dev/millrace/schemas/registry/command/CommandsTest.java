package dev.millrace.schemas.registry.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.log.Decision;
import dev.millrace.schemas.registry.log.Entry;
import dev.millrace.schemas.registry.log.InMemoryLog;
import dev.millrace.schemas.registry.model.Definition;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.Mode;
import dev.millrace.schemas.registry.model.Reference;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.VersionKey;
import dev.millrace.schemas.registry.model.Visibility;
import dev.millrace.schemas.registry.state.RegistryState;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the JSON of this class, a single quote stands for a double one. */
@Tag("long")
class CommandsTest {

    private final InMemoryLog log = new InMemoryLog();
    private final RegistryState state = new RegistryState();
    private final Commands commands = Commands.on(state);

    @Test
    void entries_have_confluents_bytes() {
        register("a", "'int'");
        setLevel("", "FULL");
        delete("a", false);
        delete("a", true);

        assertThat(log.entries().stream().map(entry -> text(entry.key()) + " " + text(entry.value())))
                .containsExactly(
                        "{'keytype':'SCHEMA','subject':'a','version':1,'magic':1}"
                                + " {'subject':'a','version':1,'id':1,'schema':'\\'int\\'','deleted':false}",
                        "{'keytype':'CONFIG','magic':0} {'compatibilityLevel':'FULL'}",
                        "{'keytype':'DELETE_SUBJECT','subject':'a','magic':0} {'subject':'a','version':1}",
                        "{'keytype':'NOOP','subject':'millrace.max.id','magic':0} {'id':1}",
                        "{'keytype':'SCHEMA','subject':'a','version':1,'magic':1} null");
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, int, int long double string",
        "BACKWARD, double, long double",
        "BACKWARD_TRANSITIVE, double, double",
        "FORWARD, int, int long",
        "FORWARD_TRANSITIVE, int, int",
        "FULL, int, long",
        "FULL_TRANSITIVE, int, ''"
    })
    void each_level_takes_its_schemas(String level, String firstVersion, String expected) {
        setLevel("a", "NONE");
        register("a", "'" + firstVersion + "'");
        register("a", "'long'");
        setLevel("a", level);

        List<String> taken = Stream.of("int", "long", "double", "string")
                .filter(type -> commands.registration()
                        .problems(request("a", "'" + type + "'", -1, 0))
                        .isEmpty())
                .toList();

        assertThat(String.join(" ", taken)).isEqualTo(expected);
    }

    @Test
    void a_soft_deleted_schema_returns_with_its_id_and_a_new_version() {
        register("a", "'int'");
        delete("a", false);

        assertRefused(() -> delete("a", false), ErrorCode.SUBJECT_SOFT_DELETED);
        assertRefused(() -> deleteVersion("a", 1, false), ErrorCode.VERSION_SOFT_DELETED);
        assertThat(register("a", "'int'"))
                .extracting(SchemaVersion::id, SchemaVersion::version)
                .containsExactly(1, 2);
    }

    @Test
    void another_order_of_properties_is_the_same_schema() {
        SchemaVersion first = register("a", "{'type':'int','y':1,'x':2}");
        Definition normalized = commands.registration()
                .register(new SchemaRequest("b", first.definition(), -1, 0, true), false)
                .answer()
                .definition();

        assertThat(register("a", "{'type':'int','x':2,'y':1}")).isEqualTo(first);
        assertThat(normalized.text()).isEqualTo(quoted("{'type':'int','x':2,'y':1}"));
    }

    @Test
    void nested_references_must_be_live_and_keep_their_targets() {
        register("e", "{'type':'enum','name':'E','symbols':['A']}");
        register("r", "{'type':'record','name':'R','fields':[{'name':'e','type':'E'}]}", new Reference("E", "e", -1));
        register("u", "['null','R']", new Reference("R", "r", 1));

        assertRefused(() -> register("x", "['R']", new Reference("R", "r", 2)), ErrorCode.INVALID_SCHEMA);
        assertRefused(() -> deleteVersion("e", 1, false), ErrorCode.REFERENCE_EXISTS);
        delete("u", false);
        delete("r", false);
        assertRefused(() -> delete("r", true), ErrorCode.REFERENCE_EXISTS);
        assertRefused(() -> register("x", "['R']", new Reference("R", "r", 1)), ErrorCode.INVALID_SCHEMA);
    }

    @Test
    void an_import_overwrites_no_id_and_no_version() {
        setMode("", Mode.IMPORT);
        register(request("a", "'int'", 7, 3));

        assertRefused(() -> register(request("b", "'long'", 7, 1)), ErrorCode.NOT_PERMITTED);
        assertRefused(() -> register(request("a", "'long'", 8, 3)), ErrorCode.ID_DOES_NOT_MATCH);
        setMode("a", Mode.READWRITE);
        assertThat(register("a", "'long'").id()).isEqualTo(8);
        setMode("", Mode.READONLY_OVERRIDE);
        assertRefused(() -> register("a", "'double'"), ErrorCode.NOT_PERMITTED);
    }

    @Test
    void limits_are_refused() {
        assertRefused(() -> register("a".repeat(1_001), "'int'"), ErrorCode.INVALID_SUBJECT);
        assertRefused(
                () -> register("a", "{'type':'int','x':'" + "ä".repeat(500_000) + "'}"), ErrorCode.SCHEMA_TOO_LARGE);
        register("a", "'int'");
        Reference[] many =
                Stream.generate(() -> new Reference("n", "a", 1)).limit(1_001).toArray(Reference[]::new);
        assertRefused(() -> register("b", "'int'", many), ErrorCode.INVALID_SCHEMA);
    }

    @Test
    void the_work_on_a_history_of_small_schemas_with_a_large_reference_is_limited() {
        register("large", "{'type':'fixed','name':'L','size':1,'doc':'" + "x".repeat(900_000) + "'}");
        var large = new Reference("L", "large", 1);
        setLevel("a", "FULL_TRANSITIVE");
        for (int i = 1; i <= 13; i++) {
            register("a", "{'type':'array','items':'L','x':" + i + ",'y':0}", large);
        }
        String next = "{'type':'array','items':'L'}";
        String firstReordered = "{'type':'array','items':'L','y':0,'x':1}";

        assertThatThrownBy(() -> register("a", next, large))
                .hasMessageContainingAll("13 versions", "10000000 steps", "delete the versions up to 1,");
        assertThat(register("a", "{'type':'array','items':'L','x':1,'y':0}", large)
                        .version())
                .isEqualTo(1);
        setLevel("a", "FULL");
        assertThat(register("a", next, large).version()).isEqualTo(14);
        assertThat(register("a", firstReordered, large).version()).isEqualTo(15);
    }

    @Test
    void the_entries_of_other_registries_are_read_and_their_ids_respected() {
        given("{'keytype':'NOOP','magic':0}", null);
        given("{'keytype':'CONTEXT','tenant':'default','context':'.eu','magic':0}", "{'context':'.eu'}");
        given("no JSON", "{}");
        given("{'subject':null,'magic':0,'keytype':'CONFIG'}", "{'compatibilityLevel':'NONE'}");
        givenVersion("p", "'id':1,'schemaType':'PROTOBUF','schema':'message M {}','references':null");
        givenVersion(":.eu:p", "'id':1,'schema':'[]'");
        givenVersion("rival", "'id':1,'schema':'[]'");
        givenVersion("cleared", "'id':2,'schema':'[]','deleted':true");
        given("{'keytype':'CLEAR_SUBJECT','subject':'cleared','magic':0}", "{'subject':'cleared'}");
        givenVersion("unreadable", "'id':5,'schema':7");

        assertThat(commands.queries().contexts()).containsExactly(".", ".eu");
        assertThat(commands.queries().subjects(":*:", Visibility.ALL)).containsExactly(":.eu:p", "p");
        assertThat(commands.queries().withId(1, "").orElseThrow().definition().text())
                .isEqualTo("message M {}");
        assertThat(commands.queries()
                        .withId(1, ":.eu:")
                        .orElseThrow()
                        .definition()
                        .text())
                .isEqualTo("[]");
        assertThat(register("p", "'int'").id()).isEqualTo(6);
    }

    @Test
    void an_old_entry_keeps_its_fields_and_does_not_return_after_compaction() {
        givenVersion("a", "'id':4,'schema':'[]','future':[1]");

        deleteVersion("a", 1, false);
        assertThat(text(log.entries().get(1).value())).endsWith("'deleted':true,'future':[1]}");
        deleteVersion("a", 1, true);

        RegistryState replayed = replay(log.entries().size());
        assertThat(replayed.versions().of("a", Visibility.ALL)).isEmpty();
        assertThat(replayed.maxId()).isEqualTo(4);
    }

    @Test
    void a_compacted_log_gives_the_same_state() {
        var random = new Random(1);
        int refused = 0;
        for (int step = 0; step < 1_500; step++) {
            String subject = "s" + random.nextInt(3);
            String schema = "{'type':'int','x':" + random.nextInt(8) + "}";
            int version = 1 + random.nextInt(5);
            try {
                switch (random.nextInt(8)) {
                    case 0 -> delete(subject, random.nextBoolean());
                    case 1, 2 -> deleteVersion(subject, version, random.nextBoolean());
                    case 3 -> setMode(subject, random.nextBoolean() ? Mode.IMPORT : Mode.READWRITE);
                    case 4 -> setLevel(subject, random.nextBoolean() ? "FULL" : "NONE");
                    case 5 -> register(request(subject, schema, random.nextInt(50), version));
                    default -> register(subject, schema);
                }
            } catch (RegistryException e) {
                refused++;
            }
            int size = log.entries().size();
            RegistryState replayed = replay(size - random.nextInt(Math.min(size, 10) + 1));
            assertThat(view(replayed)).as("step " + step).isEqualTo(view(state));
        }
        assertThat(refused).isBetween(100, 1_200);
    }

    private static List<Object> view(RegistryState state) {
        return List.of(
                state.maxId(),
                state.versions().withPrefix("").toList(),
                Stream.of("s0", "s1", "s2")
                        .map(s -> List.of(state.ownConfig(s), state.ownMode(s)))
                        .toList());
    }

    private RegistryState replay(int compactedCount) {
        var replayed = new RegistryState();
        log.compacted(compactedCount).entries().forEach(replayed::apply);
        return replayed;
    }

    private void givenVersion(String subject, String fields) {
        given("{'keytype':'SCHEMA','subject':'" + subject + "','version':1,'magic':0}", "{" + fields + "}");
    }

    private void given(String key, String value) {
        apply(new Decision<>(
                List.of(new Entry(
                        quoted(key).getBytes(UTF_8),
                        value == null ? null : quoted(value).getBytes(UTF_8))),
                key));
    }

    private SchemaVersion register(String subject, String schema, Reference... references) {
        return register(request(subject, schema, -1, 0, references));
    }

    private SchemaVersion register(SchemaRequest request) {
        return apply(commands.registration().register(request, false));
    }

    private static SchemaRequest request(String subject, String schema, int id, int version, Reference... references) {
        var definition = new Definition(Definition.AVRO, quoted(schema), List.of(references), null, null);
        return new SchemaRequest(subject, definition, id, version, false);
    }

    private void delete(String subject, boolean permanent) {
        apply(commands.deletion().deleteSubject(subject, permanent));
    }

    private void deleteVersion(String subject, int version, boolean permanent) {
        apply(commands.deletion().deleteVersion(new VersionKey(subject, version), permanent));
    }

    private void setLevel(String scope, String level) {
        apply(commands.settings().updateConfig(scope, Json.object().put("compatibility", level)));
    }

    private void setMode(String scope, Mode mode) {
        apply(commands.settings().setMode(scope, mode, false));
    }

    private <T> T apply(Decision<T> decision) {
        decision.entries().forEach(log::append);
        decision.entries().forEach(state::apply);
        return decision.answer();
    }

    private static void assertRefused(Runnable command, ErrorCode code) {
        assertThatThrownBy(command::run)
                .isInstanceOfSatisfying(
                        RegistryException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static String quoted(String json) {
        return json.replace('\'', '"');
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "null" : new String(bytes, UTF_8).replace('"', '\'');
    }
}
