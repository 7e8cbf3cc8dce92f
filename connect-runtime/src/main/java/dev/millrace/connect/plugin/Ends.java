package dev.millrace.connect.plugin;

import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.SinkEnd;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.SqlAccess;
import dev.millrace.rows.contract.problem.Text;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sources and sinks that plugins declare. They are loaded for the first question. Thread-safe. */
public final class Ends {

    public static final Ends NONE = new Ends(List::of);

    private static final Logger LOG = LoggerFactory.getLogger(Ends.class);

    private final Supplier<List<ClassLoader>> plugins;
    private @Nullable List<ConnectorEnd> loaded;

    /** @param plugins of two ends for one name, URL or suffix, that of the earlier loader counts */
    public Ends(Supplier<List<ClassLoader>> plugins) {
        this.plugins = plugins;
    }

    /** Returns the sources, the sinks, or both. */
    public synchronized <E extends ConnectorEnd> Stream<E> all(Class<E> side) {
        if (loaded == null) {
            List<ConnectorEnd> ends = new ArrayList<>();
            for (ClassLoader plugin : plugins.get()) {
                try {
                    ServiceLoader.load(ConnectorEnd.class, plugin).forEach(ends::add);
                } catch (ServiceConfigurationError | LinkageError e) {
                    LOG.warn("A plugin's type of source or sink cannot be loaded. error={}", e.toString());
                }
            }
            loaded = ends;
        }
        return loaded.stream().filter(side::isInstance).map(side::cast);
    }

    public Stream<EndType> types() {
        return all(ConnectorEnd.class).map(ConnectorEnd::type).distinct();
    }

    /** Returns the end whose connector has this class name or alias. */
    public <E extends ConnectorEnd> Optional<E> ofClass(Class<E> side, String name) {
        String names = "(.*\\.)?" + Pattern.quote(name) + "(Connector)?";
        return all(side).filter(end -> end.connectorClass().matches(names)).findFirst();
    }

    /** Returns the end of a source or sink. */
    public ConnectorEnd of(Map<String, String> config) {
        return isSink(config) ? sink(config) : source(config);
    }

    /** Only a sink has topics to read. */
    public static boolean isSink(Map<String, String> config) {
        return config.containsKey(SinkTask.TOPICS_CONFIG) || config.containsKey(SinkTask.TOPICS_REGEX_CONFIG);
    }

    /** Returns the end whose settings a source has. */
    public SourceEnd source(Map<String, String> config) {
        String name = config.getOrDefault("connector.class", "").strip();
        return ofClass(SourceEnd.class, name).orElseGet(() -> new ForeignSource(name));
    }

    /** Returns the end whose facts hold for a source, which may be a stand-in with other defaults. The config has the class's full name. */
    public SourceEnd describing(Map<String, String> source) {
        return all(SourceEnd.class)
                .filter(end -> end.describes(source))
                .findFirst()
                .orElseGet(() -> new ForeignSource(""));
    }

    /** Returns the end whose facts hold for a sink. The end of its own class comes first. */
    public SinkEnd sink(Map<String, String> config) {
        String name = config.getOrDefault("connector.class", "");
        return all(SinkEnd.class)
                .filter(end -> end.describes(config))
                .max(Comparator.comparing(end -> end.connectorClass().equals(name)))
                .orElseGet(() -> foreignSink(name));
    }

    /** Returns the end of a sink whose plugin declares none. It gets its topics under their own names, and all else from its config. */
    public static SinkEnd foreignSink(String className) {
        return new SinkEnd(new EndType(className, List.of(), Set.of()), className, Map.of()) {
            @Override
            public void configure(EndDraft draft) {}
        };
    }

    /** Returns whether a text is a URL, as opposed to a path. */
    public boolean isUrl(String location) {
        return location.matches("(?is)[a-z0-9]{2,}://.*") || types().anyMatch(type -> type.takesUrl(location));
    }

    /** See {@link EndType#embedded}. */
    public Optional<EndType.Embedded> embedded(String location, Path folder) {
        return types().flatMap(type -> type.embedded(location, folder).stream()).findFirst();
    }

    /** See {@link EndType#correction}. */
    public Optional<Text> correction(String location) {
        return types().flatMap(type -> type.correction(location).stream()).findFirst();
    }

    /** Returns the way to query the database at a URL. */
    public Optional<SqlAccess> sql(String url) {
        return types().filter(type -> type instanceof SqlAccess && type.takesUrl(url))
                .map(SqlAccess.class::cast)
                .findFirst();
    }
}
