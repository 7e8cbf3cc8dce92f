package dev.millrace.connect.worker.factory;

import dev.millrace.connect.arrival.Arrival;
import dev.millrace.connect.arrival.Backlog;
import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.whole.ReplacedTopics;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.supervision.StartOrder;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.position.Positions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out when the sources and jobs before a sink have filled its topics, on any worker. A topic with positions needs its first one. A
 * source of plain records has to catch up, and then each job has to process the input that it has by then ({@link Arrival}).
 * Task's thread only.
 */
final class WriterWatch implements ReplacedTopics.Writers {
    private static final Logger LOG = LoggerFactory.getLogger(WriterWatch.class);

    /** A later constant outweighs the earlier ones. */
    private enum State {
        DONE,
        WORKING,
        HALTED;

        static State of(Stream<State> states) {
            return states.max(Comparator.naturalOrder()).orElse(DONE);
        }
    }

    private final PlannedWriters planned;
    private final StartOrder order;
    private final ConfiguredPlugins plugins;
    private final Positions positions;
    private final Backlog.Probe probe;
    private final ClusterAdmin cluster;
    private final Map<String, List<String>> claims;

    /** By the job's config, since a job with another config may read other topics. */
    private final Map<Map<String, String>, Arrival> arrivals = new HashMap<>();

    /** The jobs of the present look. They may read each other in a loop. */
    private final Map<String, State> jobs = new HashMap<>();

    WriterWatch(String sink, PlannedWriters planned, StartOrder order, ConfiguredPlugins plugins, Backlog.Probe probe) {
        this.planned = planned;
        this.order = order;
        this.plugins = plugins;
        this.positions = Objects.requireNonNull(planned.storage().positionsOf(sink, planned.admin()));
        this.probe = probe;
        this.cluster = new ClusterAdmin(planned.admin());
        this.claims = planned.claims(sink);
    }

    @Override
    public ReplacedTopics.@Nullable Complete look(Set<String> topics) {
        try {
            jobs.clear();
            positions.sync();
            Set<String> done = new HashSet<>();
            for (String topic : topics) {
                State state = stateOf(topic, true);
                if (state == State.WORKING) {
                    return null;
                } else if (state == State.DONE) {
                    done.add(topic);
                }
            }
            positions.sync();
            Map<TopicPartition, Long> ends = new HashMap<>(positions.announced(done));
            if (done.stream().anyMatch(this::isPlain)) {
                ends.putAll(cluster.ends(cluster.partitions(topic -> done.contains(topic) && isPlain(topic))));
            }
            return done.stream().anyMatch(this::lacksPosition) ? null : new ReplacedTopics.Complete(done, ends);
        } catch (KafkaException e) {
            LOG.warn("The progress of the sink's sources and jobs is not known yet: error={}", e.toString());
            return null;
        }
    }

    private boolean isPlain(String topic) {
        return positions.kindOf(topic) == Positions.Kind.PLAIN;
    }

    private boolean lacksPosition(String topic) {
        return !isPlain(topic) && positions.announced(Set.of(topic)).isEmpty();
    }

    private State stateOf(String topic, boolean isReplaced) {
        return State.of(writersOf(topic).stream().map(writer -> {
            State own = isJob(writer) ? stateOfJob(writer, topic) : stateOfSource(writer, topic, isReplaced);
            State state = own == State.DONE && lacksPosition(topic) ? State.WORKING : own;
            return state == State.WORKING && isHalted(writer) ? State.HALTED : state;
        }));
    }

    /** Without a known writer, a topic may be of any running connector whose pipeline has planned none. */
    private List<ConnectorPlan> writersOf(String topic) {
        List<ConnectorPlan> known = new ArrayList<>();
        List<ConnectorPlan> possible = new ArrayList<>();
        order.plan().image().connectors().forEach((name, connector) -> {
            List<String> claimed = claims.getOrDefault(name, List.of());
            if (ClaimRules.covers(claimed, topic)) {
                known.add(connector);
            } else if (claimed.isEmpty() && (isJob(connector) || hasEnd(connector))) {
                (planned.storage().statuses().topics(name).contains(topic) ? known : possible).add(connector);
            }
        });
        return known.isEmpty()
                ? possible.stream().filter(each -> !isHalted(each)).toList()
                : known;
    }

    private static boolean isJob(ConnectorPlan connector) {
        return connector.config().containsKey(AbstractJobConnector.APPLICATION_ID);
    }

    private boolean hasEnd(ConnectorPlan source) {
        return plugins.source(source.config()).traits(source.config()).contains(Trait.STORED);
    }

    /** A job whose input does not exist counts too. */
    private boolean isHalted(ConnectorPlan writer) {
        return writer.target() != TargetState.RUNNING
                || Stream.concat(
                                Stream.of(WorkId.of(writer.name())),
                                writer.tasks().stream().map(WorkId::of))
                        .map(order.activities()::of)
                        .anyMatch(part -> part.state() == RunState.FAILED
                                || (part.trouble() != null && !isJob(writer))
                                || (part.job() != null
                                        && !part.job().missingTopics().isEmpty()
                                        && !cluster.topics()
                                                .containsAll(part.job().missingTopics())));
    }

    /** A stopped source does not keep a job from computing with the records that it has left. */
    private State stateOfSource(ConnectorPlan source, String topic, boolean isReplaced) {
        if (!isPlain(topic) || !hasEnd(source)) {
            return State.DONE;
        }
        boolean isBehind = source.target() == TargetState.STOPPED
                ? isReplaced || cluster.withRecords(topic::equals).isEmpty()
                : order.isBehind(source.name());
        return isBehind ? State.WORKING : State.DONE;
    }

    private State stateOfJob(ConnectorPlan job, String output) {
        if (jobs.putIfAbsent(job.name(), State.DONE) == null) {
            jobs.put(job.name(), follow(job, output));
        }
        return Objects.requireNonNull(jobs.get(job.name()));
    }

    private State follow(ConnectorPlan job, String output) {
        String id = Objects.requireNonNull(job.config().get(AbstractJobConnector.APPLICATION_ID));
        Arrival arrival =
                arrivals.computeIfAbsent(job.config(), _ -> new Arrival(topic -> isOwn(topic, job, id), probe));
        Set<String> topics = arrival.topics(cluster.assignment(id).topics(), cluster::topicsWithInternal);
        List<String> inputs =
                topics.stream().filter(topic -> !isInternal(topic, id)).toList();
        State before = State.of(inputs.stream().map(input -> stateOf(input, false)));
        if (before != State.DONE) {
            return before;
        }
        boolean isAwaited = topics.isEmpty()
                || (positions.awaitsClaimOf(job.name()) && !inputs.stream().allMatch(this::isPlain))
                || (job.config().containsKey(AbstractJobConnector.INPUT_FROM)
                        && isPlain(output)
                        && order.isBehind(job.name()));
        boolean hasOnlySteps = !isPlain(output) && inputs.stream().noneMatch(this::isPlain);
        return !isAwaited && (hasOnlySteps || arrival.isComplete(backlog(job, id, topics)))
                ? State.DONE
                : State.WORKING;
    }

    private boolean isInternal(String topic, String applicationId) {
        return topic.startsWith(applicationId + "-")
                && claims.values().stream().noneMatch(own -> ClaimRules.covers(own, topic));
    }

    private boolean isOwn(String topic, ConnectorPlan job, String id) {
        return isInternal(topic, id)
                || writersOf(topic).stream().map(ConnectorPlan::name).anyMatch(job.name()::equals);
    }

    private Backlog backlog(ConnectorPlan job, String id, Set<String> topics) {
        var connector = plugins.connector(job.config()).newInstance(AbstractJobConnector.class);
        return cluster.backlog(id, topics, connector::holdsResults);
    }
}
