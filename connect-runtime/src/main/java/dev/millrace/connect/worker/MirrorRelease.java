package dev.millrace.connect.worker;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.worker.config.PluginCalls;
import dev.millrace.connect.worker.definition.FormerSettings;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.TableSource;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.connector.Connector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a mirror's connector remove what its database keeps for it, such as a replication slot, when the mirror leaves that database.
 * An instance surrounds one write of configs. One thread.
 */
public final class MirrorRelease implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MirrorRelease.class);
    private static final Pattern SERVERS = Pattern.compile("[^/]*//([^/]*)(.*)");

    private final ConnectWorker worker;
    private final Consumer<Diagnostic> warnings;
    private final List<ConnectorPlan> leaving = new ArrayList<>();
    private final List<ConnectorPlan> stopped = new ArrayList<>();

    /** @param warnings gets the failures, which are logged too, and don't fail the write */
    public MirrorRelease(ConnectWorker worker, Consumer<Diagnostic> warnings) {
        this.worker = worker;
        this.warnings = warnings;
    }

    /**
     * Announces a change. A mirror that leaves is stopped first: its next task would overwrite the offsets, and may reach the same slot
     * under another address.
     *
     * @param next null for a deletion
     */
    public void before(String name, @Nullable Map<String, String> next) {
        ConnectorPlan present = plan(name);
        if (present != null && leaves(present.config(), next)) {
            leaving.add(present);
            if (next != null) {
                stopped.add(present);
                worker.setTargetState(name, TargetState.STOPPED);
            }
        }
    }

    /** Releases the mirrors whose change is written, and returns the stopped ones to their states. */
    @Override
    public void close() {
        for (ConnectorPlan former : leaving) {
            ConnectorPlan present = plan(former.name());
            if (leaves(former.config(), present == null ? null : present.config())) {
                tryRelease(worker, former.name(), former.config(), warnings);
            }
        }
        stopped.forEach(former -> worker.setTargetState(former.name(), former.target()));
    }

    static void tryRelease(
            ConnectWorker worker, String name, Map<String, String> config, Consumer<Diagnostic> warnings) {
        release(
                        worker,
                        name,
                        config,
                        line -> LOG.info("A mirror's source is released: connector={} result={}", name, line))
                .map(worker.worker().secrets()::hide)
                .ifPresent(line -> {
                    LOG.warn("A mirror's source is not released: connector={} error={}", name, line);
                    warnings.accept(Diagnostic.warning(name, line));
                });
    }

    private @Nullable ConnectorPlan plan(String name) {
        return worker.worker().storage().plan().image().connector(name);
    }

    private boolean leaves(Map<String, String> config, @Nullable Map<String, String> next) {
        if (!Mirror.isEnabled(config)) {
            return false;
        }
        if (next == null || !Mirror.isEnabled(next)) {
            return true;
        }
        String url = worker.worker().plugins().ends().source(config).urlSetting();
        return !Objects.equals(config.get(url), next.get(url))
                && Collections.disjoint(databases(resolved(config, url)), databases(resolved(next, url)));
    }

    private String resolved(Map<String, String> config, String setting) {
        String raw = config.getOrDefault(setting, "");
        try {
            return worker.worker().secrets().resolve(Map.of(setting, raw)).getOrDefault(setting, raw);
        } catch (KafkaException e) {
            return raw; // A reference that has lost its value must not prevent its own replacement.
        }
    }

    /** Returns a URL's database on each of its servers. A new password or a further standby makes no other database. */
    private static List<String> databases(String url) {
        String place = url.strip().split("[?;]", 2)[0];
        Matcher parts = SERVERS.matcher(place);
        return parts.matches()
                ? Stream.of(parts.group(1).split(","))
                        .map(server -> server + parts.group(2))
                        .toList()
                : List.of(place);
    }

    /** Returns the line of a failure. */
    static Optional<String> release(
            ConnectWorker worker, String name, Map<String, String> config, Consumer<String> results) {
        if (!Mirror.isEnabled(config)) {
            return Optional.empty();
        }
        RunningWorker running = worker.worker();

        try {
            Plugin plugin = running.plugin(config);
            var calls = new PluginCalls(worker.settings());
            Connector connector = calls.call(plugin, "release", Map.of(), () -> plugin.newInstance(Connector.class));
            if (!(connector instanceof TableSource source)) {
                return Optional.empty();
            }
            running.awaitTasksEnded(name);
            Map<Map<String, ?>, Map<String, ?>> offsets =
                    new HashMap<>(running.offsetRequests().lastOfSource(name, config));
            Map<String, String> settings =
                    FormerSettings.renamed(plugin, running.secrets().resolve(config));
            String cluster = worker.settings().mirrorCluster(running.clusterId());
            return calls.call(plugin, "release", settings, () -> {
                try {
                    source.release(settings, cluster, offsets).forEach(results);
                    return Optional.empty();
                } catch (KafkaException e) {
                    return Optional.of(Problem.from(e).toString()); // The connector names its own remedy.
                }
            });
        } catch (RuntimeException e) {
            return Optional.of("if its database has a replication slot and a publication for it, drop them by hand: "
                    + Problem.from(e));
        }
    }
}
