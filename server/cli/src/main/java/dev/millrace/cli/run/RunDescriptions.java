package dev.millrace.cli.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.sql.DescribedTopic;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.pipeline.sql.WorkerDescriptions;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.server.UserError;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.logging.QuietPlugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/**
 * Describes the input of a run's queries. Where a source can't, the answer of the last run holds: its files may have moved on, and
 * {@code recompute} and {@code delete --purge} need no source. Not thread-safe.
 */
public final class RunDescriptions implements Descriptions {
    /**
     * The content of the file, by request and by connector.
     *
     * @param claims the offsets that store the topics of a source's tables, since a run is planned before its broker starts
     */
    record Kept(
            Map<String, List<DescribedTopic>> answers,
            Map<String, StoredQuery> queries,
            Map<String, Map<String, Object>> claims) {
        /** The file of an earlier release has no claims. Its answers tell which topics the sources have written. */
        Kept {
            if (claims == null) {
                claims = new TreeMap<>();
                for (var answer : answers.entrySet()) {
                    Map<String, Object> written = new TreeMap<>();
                    answer.getValue().forEach(table -> written.put(Mirror.TABLE_PREFIX + table.topic(), Map.of()));
                    claims.put(answer.getKey(), written);
                }
            }
        }

        OffsetStorageReader offsetsOf(String source) {
            Map<Object, Object> offsets = new HashMap<>();
            claims.getOrDefault(requestTo(source), Map.of())
                    .forEach((name, offset) -> offsets.put(Map.of(Mirror.PARTITION, name), offset));
            return new StoredOffsets(offsets);
        }

        static Kept empty() {
            return new Kept(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        }
    }

    private static final long KEEP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final RunFile file;
    private final boolean recomputes;
    private final Kept kept = Kept.empty();
    private final Set<Request> ofFiles = new HashSet<>();
    private boolean tasksRun;
    private long keptAtNs = System.nanoTime();

    RunDescriptions(RunFile file, boolean recomputes) {
        this.file = file;
        this.recomputes = recomputes;
    }

    @Override
    public boolean recomputes() {
        return recomputes;
    }

    @Override
    public List<DescribedTopic> of(Request request) {
        WorkerConfig worker = worker(request.config());
        List<DescribedTopic> topics;
        Consumer<String> waits = System.err::println;
        // The tasks warn of the same facts, and the run shows those.
        try (var silent = tasksRun ? null : new QuietPlugins(waits)) {
            topics = WorkerDescriptions.ask(worker, LocalPlugins.of(worker), request, this::offsetsOf);
            topics = topics.isEmpty() ? lastAnswer(request) : topics;
        } catch (KafkaException e) {
            topics = lastAnswer(request);
            if (topics.isEmpty()) {
                throw e;
            }
        }
        kept.answers().put(request.toString(), topics);
        var end = LocalPlugins.of(worker).ends().source(request.config());
        if (end.traits(request.config()).contains(Trait.FILES) && !topics.isEmpty()) {
            ofFiles.add(request);
        }
        return topics;
    }

    /** Returns the settings with which the run's worker would describe a source. */
    WorkerConfig worker(Map<String, String> source) {
        return MillraceServer.workerConfig(
                RunServerConfig.toDescribe(file.options(), file.data(), source), "127.0.0.1:0");
    }

    /** Asks the sources of files again, and returns whether one has other columns or types than at the last time. */
    boolean haveFilesChanged() {
        return List.copyOf(ofFiles).stream()
                .anyMatch(request -> !lastAnswer(request).equals(of(request)));
    }

    private List<DescribedTopic> lastAnswer(Request request) {
        List<DescribedTopic> own = kept.answers().get(request.toString());
        return own != null ? own : ofLastRun().answers().getOrDefault(request.toString(), List.of());
    }

    @Override
    public Optional<StoredQuery> storedQuery(String connector) {
        return Optional.ofNullable(kept.queries()
                .computeIfAbsent(connector, name -> ofLastRun().queries().get(name)));
    }

    OffsetStorageReader offsetsOf(String source) {
        return (kept.claims().containsKey(requestTo(source)) ? kept : ofLastRun()).offsetsOf(source);
    }

    /** Returns the stored topics of each source, for a pipeline whose runs have had the default data folder. */
    public static Function<String, OffsetStorageReader> offsetsOfRuns(Declaration declared, Path workingFolder) {
        String name = declared.name();
        return source -> (name == null
                        ? Kept.empty()
                        : read(workingFolder.resolve(DataDirectory.defaultFor(name, Map.of(), "", Set.of()))))
                .offsetsOf(source);
    }

    private static String requestTo(String source) {
        return new Request(Map.of(ConnectorDefinition.NAME, source), null).toString();
    }

    private Kept ofLastRun() {
        return file.options().fresh() ? Kept.empty() : read(file.data());
    }

    private static Kept read(Path data) {
        Path stored = data.resolve(DataDirectory.DESCRIPTIONS);
        try {
            return Files.exists(stored) ? new ObjectMapper().readValue(stored.toFile(), Kept.class) : Kept.empty();
        } catch (IOException e) {
            throw new UserError(stored + " can't be read: delete it", e);
        }
    }

    /** Keeps the topics that the connectors have stored by now: every few seconds, and at the end. */
    void keepTopics(RunningWorker worker, Graph graph, boolean isEnd) {
        if (!isEnd && System.nanoTime() - keptAtNs < KEEP_INTERVAL_NS) {
            return;
        }
        keptAtNs = System.nanoTime();
        for (Part source : graph.of(Account.Kind.SOURCE)) {
            // Reading a connector's own topic of offsets needs new clients, and fails while the brokers are away.
            if (!worker.plugins().has(source.config(), Trait.DATABASE)
                    || (!isEnd && source.config().containsKey("offsets.storage.topic"))) {
                continue;
            }
            Map<String, Object> claims = new TreeMap<>();
            worker.tableOffsets(source.connector())
                    .byPartition()
                    .forEach((partition, offset) ->
                            claims.put(String.valueOf(((Map<?, ?>) partition).get(Mirror.PARTITION)), offset));
            if (!claims.isEmpty() && !claims.equals(kept.claims().put(requestTo(source.connector()), claims))) {
                store();
            }
        }
    }

    /** Keeps the queries among these connectors, which are deployed. */
    void onDeployed(Map<String, Map<String, String>> configs) {
        tasksRun = true;
        configs.forEach((connector, config) ->
                StoredQuery.in(config).ifPresent(query -> kept.queries().put(connector, query)));
        store();
    }

    /** Keeps the answers for later commands. The data folder is locked. */
    void store() {
        if (kept.equals(Kept.empty())) {
            return;
        }
        ofLastRun().claims().forEach(kept.claims()::putIfAbsent);
        try {
            Path next = file.data().resolve(DataDirectory.DESCRIPTIONS + ".new");
            new ObjectMapper().writeValue(next.toFile(), kept);
            Files.move(next, stored(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UserError(
                    stored() + " can't be written (" + e + "): check its permissions and the free space", e);
        }
    }

    private Path stored() {
        return file.data().resolve(DataDirectory.DESCRIPTIONS);
    }
}
