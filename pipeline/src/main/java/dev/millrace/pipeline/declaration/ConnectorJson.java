package dev.millrace.pipeline.declaration;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Term;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a connector from JSON: the body of {@code POST /connectors}, or a flat map of settings. Numbers keep their text, so
 * {@code 1.10} does not become {@code 1.1}.
 */
final class ConnectorJson {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String STATE = "initial_state";

    /** The keys beside the config. A saved answer of {@code GET /connectors/{name}} has the last two. */
    private static final List<String> ENVELOPE = List.of("name", "config", STATE, "tasks", "type");

    /** A member of an object. Its text is null unless the value is a string, number or boolean. */
    private record Member(
            int line, @Nullable String text, @Nullable Map<String, Member> object) {}

    private final Path file;

    private ConnectorJson(Path file) {
        this.file = file;
    }

    static DeclaredConnector read(Path file) {
        var reader = new ConnectorJson(file);
        return reader.connector(reader.parse());
    }

    private Map<String, Member> parse() {
        try (JsonParser parser = JSON.createParser(TextFile.read(file))) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw error(1, "no connector: expected {\"name\": ..., \"config\": {...}}, or an object of settings");
            }
            Map<String, Member> root = members(parser);
            if (parser.nextToken() != null) {
                throw error(
                        parser.currentTokenLocation().getLineNr(), "text follows the connector: use one file for each");
            }
            return root;
        } catch (JsonProcessingException e) {
            // An unquoted token may be a password.
            String cause = e.getOriginalMessage()
                    .replaceFirst("(?s)^Unrecognized token.*", "text needs double quotes")
                    .replaceFirst("(?s) \\((start marker|for \\w+ starting|not recognized as one).*", "");
            throw error(e.getLocation() == null ? 1 : e.getLocation().getLineNr(), "not JSON: " + cause);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, Member> members(JsonParser parser) throws IOException {
        Map<String, Member> members = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String key = parser.currentName();
            int line = parser.currentTokenLocation().getLineNr();
            JsonToken value = parser.nextToken();
            var member = new Member(
                    line,
                    value.isScalarValue() && value != JsonToken.VALUE_NULL ? parser.getText() : null,
                    value == JsonToken.START_OBJECT ? members(parser) : null);
            parser.skipChildren();
            if (members.put(key, member) != null) {
                throw error(line, "the key '" + key + "' is there twice: remove one");
            }
        }
        return members;
    }

    private DeclaredConnector connector(Map<String, Member> root) {
        TargetState state = state(root.remove(STATE));
        Map<String, String> config = new LinkedHashMap<>();
        Map<String, Integer> lines = new HashMap<>();
        settings(root).forEach((key, member) -> {
            if (member.text() == null) {
                throw error(
                        member.line(),
                        "'" + key + "' has no plain value"
                                + (key.equals("config") ? "" : Hints.didYouMean(key, List.of("config")))
                                + ": write a setting as text, and a list as \"a,b\"");
            }
            config.put(key, member.text());
            lines.put(key, member.line());
        });
        return DeclaredConnector.of(file, config, lines, state);
    }

    private Map<String, Member> settings(Map<String, Member> root) {
        Member config = root.get("config");
        if (config == null || config.object() == null) {
            return root;
        }
        root.forEach((key, member) -> {
            if (!ENVELOPE.contains(key)) {
                throw error(
                        member.line(),
                        "unknown key '" + key + "'" + Hints.didYouMean(key, ENVELOPE)
                                + ": settings belong into \"config\"");
            }
        });
        Map<String, Member> settings = config.object();
        Member outer = root.get("name");
        if (outer != null) {
            Member inner = settings.putIfAbsent("name", outer);
            if (inner != null && !Objects.equals(inner.text(), outer.text())) {
                throw error(inner.line(), "the name differs from that in line " + outer.line() + ": remove one");
            }
        }
        return settings;
    }

    private TargetState state(@Nullable Member member) {
        if (member == null) {
            return TargetState.RUNNING;
        }
        return Stream.of(TargetState.values())
                .filter(state -> state.name().equalsIgnoreCase(member.text()))
                .findFirst()
                .orElseThrow(() -> error(
                        member.line(), STATE + " is " + member.text() + ": set it to RUNNING, PAUSED or STOPPED"));
    }

    private PipelineException error(int line, String message) {
        return PipelineException.at(Term.line(file, line), message);
    }
}
