package dev.millrace.pipeline.rights;

import static java.util.Objects.requireNonNull;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;

import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.task.source.TopicCreationRules;
import dev.millrace.connect.worker.ConnectorCheck;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.storage.StorageTopic;
import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.DeadLetterTopics;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.job.JobInspection;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.PlannedJob;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.streams.evolution.TopicRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Derives the least ACLs of a pipeline from its plan. READ and WRITE include DESCRIBE. Reaches no server. */
public final class PipelineRights {

    private static final String RUN = "run";
    private static final String RETENTION = "retention";

    private final Plan plan;
    private final Pipeline pipeline;
    private final WorkerConfig worker;
    private final Rights rights = new Rights();

    /** The topics that the pipeline declares or writes, for the parts that subscribe by a pattern. */
    private final List<Topics> known = new ArrayList<>();

    private PipelineRights(Plan plan, WorkerConfig worker) {
        this.plan = plan;
        this.pipeline = requireNonNull(plan.declaration().pipeline(), "connector files are no pipeline");
        this.worker = worker;
    }

    /** Returns the rights of the connectors and jobs on this worker, without the worker's own. All jobs must be planned. */
    public static Rights ofParts(Plan plan, WorkerConfig worker) {
        var derivation = new PipelineRights(plan, worker);
        derivation.addParts();
        return derivation.rights;
    }

    /** Returns the rights of a run, which also keeps its worker's state and counts the dead letters. */
    public static Rights ofRun(Plan plan, WorkerConfig worker) {
        Rights rights = ofParts(plan, worker);
        for (StorageTopic topic : List.of(worker.configTopic(), worker.offsetTopic(), worker.statusTopic())) {
            addStorage(rights, RUN, topic.name());
        }
        addStorage(rights, RUN, worker.positionTopic());
        plan.graph().errors().deadLetterTopics().forEach(topic -> rights.add(RUN, literal(TOPIC, topic), READ));
        return rights;
    }

    /** Returns whether a part reads or writes Avro, and so needs a schema registry. */
    public static boolean usesRegistry(Plan plan) {
        return requireNonNull(plan.declaration().pipeline()).format() == Format.AVRO
                || plan.configs().values().stream()
                        .flatMap(config -> config.entrySet().stream())
                        .map(Object::toString)
                        .anyMatch(
                                setting -> setting.matches(
                                        "(?i).*converter=.*(Avro|Protobuf|JsonSchema)Converter|.*\\.(format=avro|schema\\.registry\\.url=.*)"));
    }

    private void addParts() {
        pipeline.topics().forEach((name, topic) -> {
            known.add(Topics.one(name));
            rights.add("declared", literal(TOPIC, name), CREATE);
            if (!topic.config().isEmpty()) {
                rights.add("declared", literal(TOPIC, name), DESCRIBE_CONFIGS);
            }
            addRetention(Topics.one(name), topic.config());
        });
        List<Part> parts = plan.graph().parts().stream().filter(this::isHere).toList();
        parts.stream().filter(part -> part.input() == null).forEach(this::addSource);
        plan.jobs().values().forEach(this::addJob);
        for (Part part : parts) {
            for (String topic :
                    DeadLetterTopics.of(requireNonNull(plan.configs().get(part.connector())))) {
                write(part.toString(), Topics.one(topic));
            }
        }
        parts.forEach(part -> {
            if (part.input() != null) {
                addInput(part.input());
            }
            if (part.kind() == Account.Kind.SINK && part.config().containsKey(ConnectorDefinition.DLQ_TOPIC)) {
                // The sink looks for replayed dead letters at each start.
                add(part.toString(), Topics.one(ReplayRecords.topic(worker.groupId(), part.connector())), READ);
            }
        });
    }

    /** The worker corrects a topic's kind, looks for keys, and deletes the events that all parts have read. */
    private void addRetention(Topics topics, Map<String, String> config) {
        TopicKind.of(config).ifPresent(kind -> {
            add(RETENTION, topics, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            if (kind == TopicKind.ROWS) {
                add(RETENTION, topics, READ);
            }
            if (kind.expires()) {
                add(RETENTION, topics, DELETE);
            }
        });
    }

    private boolean isHere(Part part) {
        boolean elsewhere =
                part.config().keySet().stream().anyMatch(key -> key.endsWith(".override.bootstrap.servers"));
        if (elsewhere) {
            rights.note(part + " names other brokers, and is left out");
        }
        return !elsewhere;
    }

    private void addSource(Part source) {
        String part = source.toString();
        Map<String, String> config = source.config();
        List<Topics> topics = ShortForm.topicsOf(config, plan.ends());
        if (topics.isEmpty()) {
            rights.note(part + " chooses its topics while it runs: also grant create,write on them");
        }
        topics.forEach(written -> write(part, written));
        if (Mirror.isEnabled(config)) {
            topics.forEach(written -> add(part, written, READ));
        }
        topics.stream()
                .filter(written -> !written.isOne())
                .forEach(family -> addRetention(
                        family, ConnectorDefinition.withPrefix(TopicCreationRules.PREFIX + "default.", config)));
        if (config.containsKey(ConnectorDefinition.DLQ_TOPIC)
                && config.getOrDefault("errors.tolerance", "").strip().equalsIgnoreCase("all")) {
            // A record that exceeds its topic's limits becomes a dead letter.
            topics.forEach(written -> add(part, written, DESCRIBE_CONFIGS));
        }
        String ownOffsets = config.getOrDefault("offsets.storage.topic", "").strip();
        if (!ownOffsets.isEmpty()) {
            addStorage(rights, part, ownOffsets);
        }
        if (worker.exactlyOnceSource() == WorkerConfig.ExactlyOnceSource.ENABLED) {
            String first = Clients.transactionalId(worker.groupId(), new TaskId(source.connector(), 0));
            boolean alone = config.getOrDefault(ConnectorDefinition.TASKS_MAX, "1")
                    .strip()
                    .equals("1");
            rights.add(
                    part,
                    alone ? literal(TRANSACTIONAL_ID, first) : prefix(TRANSACTIONAL_ID, first.replaceFirst("0$", "")),
                    WRITE);
            if (ownOffsets.isEmpty()) {
                rights.add(part, literal(TOPIC, worker.offsetTopic().name()), WRITE);
            }
        }
    }

    /** The internal topics get a prefix, since a changed job keeps the names of its earlier ones. */
    private void addJob(PlannedJob job) {
        String part = "job " + job.config().name();
        JobInspection inspection = job.inspection();
        String own = job.config().applicationId() + "-";
        List<String> internal =
                inspection.state().roles().stream().map(TopicRole::topic).toList();
        inspection.topics().outputs().forEach(topic -> write(part, Topics.one(topic)));
        rights.add(part, prefix(TOPIC, own), CREATE, READ, WRITE);
        for (String topic : internal) {
            // A restoration depends on the retention of tombstones. Processed records leave a repartition topic.
            rights.add(part, prefix(TOPIC, own), topic.endsWith("-changelog") ? DESCRIBE_CONFIGS : DELETE);
        }
        if (inspection.transactional()) {
            rights.add(part, prefix(TRANSACTIONAL_ID, own), WRITE);
        }
    }

    private void addInput(Subscriber input) {
        String part = input.label();
        rights.add(part, literal(GROUP, input.group()), READ);
        if (!input.certain()) {
            rights.note(part + " gets its topics from a reference: also grant read on them");
        }
        input.topics().forEach(topic -> add(part, Topics.one(topic), READ));
        for (Pattern pattern : input.patterns()) {
            known.stream().filter(topics -> topics.meets(pattern)).forEach(topics -> add(part, topics, READ));
            rights.note(part + " reads only those topics of the pattern " + pattern
                    + " that it may see: grant read on any from outside the pipeline");
        }
    }

    /** A missing topic is created at the first record. */
    private void write(String part, Topics topics) {
        known.add(topics);
        add(part, topics, CREATE, WRITE);
    }

    private void add(String part, Topics topics, AclOperation... operations) {
        if (ConnectorCheck.hasReference(topics.start())) {
            rights.note(part + " gets a topic from a reference: also grant its rights on that topic");
        } else if (topics.start().isEmpty()) {
            rights.note(
                    part + " uses topics without a common prefix, and gets all: name the tables, or set topic.prefix");
            rights.add(part, literal(TOPIC, ResourcePattern.WILDCARD_RESOURCE), operations);
        } else {
            rights.add(
                    part, topics.isOne() ? literal(TOPIC, topics.start()) : prefix(TOPIC, topics.start()), operations);
        }
    }

    /** A worker checks that its topics are compacted. */
    private static void addStorage(Rights rights, String part, String topic) {
        rights.add(part, literal(TOPIC, topic), CREATE, READ, WRITE, DESCRIBE_CONFIGS);
    }

    private static ResourcePattern literal(ResourceType type, String name) {
        return new ResourcePattern(type, name, PatternType.LITERAL);
    }

    private static ResourcePattern prefix(ResourceType type, String start) {
        return new ResourcePattern(type, start, PatternType.PREFIXED);
    }
}
