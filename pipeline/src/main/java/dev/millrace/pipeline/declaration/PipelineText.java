package dev.millrace.pipeline.declaration;

import dev.millrace.connect.secret.LiteralSecrets;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** Writes a pipeline without the short form as a file that reads as the same pipeline, from any folder. */
public final class PipelineText {

    /** The value to give {@code data.dir}, so that the file keeps the variable. */
    public static final String DATA_DIR = "${data.dir}";

    private static final Resolver TYPES = new Resolver();

    private PipelineText() {}

    /**
     * Returns the file without variables and tests, and with {@code [hidden]} for each secret.
     *
     * @param masking hides the secrets of a connector's config
     */
    public static String of(Pipeline pipeline, UnaryOperator<Map<String, String>> masking) {
        Map<String, Object> file = new LinkedHashMap<>();
        put(file, "name", pipeline.name());
        put(file, "finite", pipeline.finite());
        put(
                file,
                "format",
                pipeline.format() == Format.UNSET ? null : pipeline.format().text());
        put(file, "classpath", pipeline.classPath());
        put(file, "topics", each(pipeline.topics(), PipelineText::topic));
        put(file, "connectors", each(pipeline.connectors(), config -> {
            Map<String, String> masked = new LinkedHashMap<>(masking.apply(config));
            masked.remove("name");
            return masked;
        }));
        Map<String, Object> jobs = each(pipeline.jobs(), PipelineText::job);
        jobs.keySet().removeIf(pipeline::hasPrivateResults);
        put(file, "jobs", jobs);
        put(file, Pipeline.CHECKS, each(pipeline.checks(), PipelineText::check));
        put(file, "stale", pipeline.staleMs() == null ? null : pipeline.staleMs() / 1_000 + "s");
        Map<String, Object> errors = new LinkedHashMap<>();
        put(errors, "tolerance", pipeline.errors().tolerated() ? "all" : null);
        put(errors, "dead.letter.topics", pipeline.errors().deadLetterTopics());
        put(file, "errors", errors);
        put(file, "notify", pipeline.hook() == null ? null : Map.of("url", pipeline.hook()));
        put(file, "show", pipeline.show().stream().map(PipelineText::view).toList());

        var options = new DumperOptions();
        options.setSplitLines(false);
        var text = new StringWriter();
        new Yaml(options).serialize(node(file), text);
        return text.toString();
    }

    private static Object topic(Pipeline.Topic topic) {
        Map<String, Object> keys = new LinkedHashMap<>();
        put(keys, "partitions", topic.partitions());
        put(keys, "replication.factor", topic.replicationFactor());
        put(keys, "config", new TreeMap<>(topic.config()));
        return keys;
    }

    private static Object job(Pipeline.Job job) {
        Map<String, Object> keys = new LinkedHashMap<>();
        if (job.sql() != null) {
            put(keys, "sql", job.sql().text());
            Sql.Options options = job.sql().options();
            put(keys, "outputs", options.outputs());
            put(keys, "tick", options.tick());
            put(keys, "grace", options.grace());
            put(keys, "idle", options.idle());
        }
        put(keys, job.sql() == null ? "source" : "functions", job.source());
        put(keys, "class", job.className());
        put(keys, "instances", job.instances() == 1 ? null : job.instances());
        put(keys, "config", LiteralSecrets.BY_NAME.mask(new TreeMap<>(job.config())));
        put(keys, "settings", LiteralSecrets.BY_NAME.mask(new TreeMap<>(job.settings())));
        return keys;
    }

    private static Object check(Sql check) {
        return check.options().onlyWarns() ? new TreeMap<>(Map.of("sql", check.text(), "warn", "true")) : check.text();
    }

    private static Object view(Pipeline.View view) {
        Map<String, Object> keys = new LinkedHashMap<>();
        put(keys, "title", view.title().equals(view.query()) ? null : view.title());
        put(
                keys,
                Pipeline.View.URL,
                LiteralSecrets.BY_NAME.replace(Pipeline.View.URL, view.url(), secret -> LiteralSecrets.HIDDEN));
        put(keys, Pipeline.View.USER, view.user());
        put(keys, Pipeline.View.PASSWORD, view.password() == null ? null : LiteralSecrets.HIDDEN);
        put(keys, "query", view.query());
        put(keys, "interval.ms", view.intervalMs());
        put(keys, "print", view.printed() ? null : Boolean.FALSE);
        return keys;
    }

    private static <V> Map<String, Object> each(Map<String, V> parts, Function<V, Object> keys) {
        Map<String, Object> written = new LinkedHashMap<>();
        parts.forEach((name, part) -> written.put(name, keys.apply(part)));
        return written;
    }

    /** Adds a key, unless its value is absent or an empty map or list. */
    private static void put(Map<String, Object> keys, String key, @Nullable Object value) {
        if (value != null && !Map.of().equals(value) && !List.of().equals(value)) {
            keys.put(key, value);
        }
    }

    private static Node node(Object value) {
        if (value instanceof Map<?, ?> map) {
            List<NodeTuple> entries = new ArrayList<>();
            map.forEach((key, item) -> entries.add(new NodeTuple(scalar(key.toString()), node(item))));
            return new MappingNode(Tag.MAP, entries, FlowStyle.BLOCK);
        }
        if (value instanceof List<?> list) {
            return new SequenceNode(
                    Tag.SEQ, list.stream().map(PipelineText::node).toList(), FlowStyle.BLOCK);
        }
        return scalar(Variables.escape(value.toString()).replace("$" + DATA_DIR, DATA_DIR));
    }

    /** The reader takes any scalar as its text, so numbers need no quotes. Only double quotes can show a tab. */
    private static Node scalar(String text) {
        Tag type = TYPES.resolve(NodeId.scalar, text, true);
        ScalarStyle style = text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.PLAIN;
        if (text.chars().anyMatch(c -> c != '\n' && Character.isISOControl(c))) {
            style = ScalarStyle.DOUBLE_QUOTED;
        }
        boolean isPlain = style == ScalarStyle.PLAIN
                && Set.of(Tag.INT, Tag.FLOAT, Tag.BOOL).contains(type);
        return new ScalarNode(isPlain ? type : Tag.STR, text, null, null, style);
    }
}
