package dev.millrace.pipeline.operate.purge;

import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.deploy.history.Footprint;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.deployment.Footprints;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.graph.Subscriber;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides which topics and groups a purge deletes. Anything in doubt stays, with its reason. Reaches no server. */
final class Ownership {

    private static final String OLDER = "no apply is known to have created it";

    /**
     * The brokers' side.
     *
     * @param topics without the cluster's own
     * @param groups the topics that each group reads or has offsets for
     * @param empty the declared topics that have never had a record
     */
    record Cluster(Set<String> topics, Map<String, Set<String>> groups, Set<String> empty, String workerGroup) {}

    final Set<String> topics = new TreeSet<>();
    final Set<String> groups = new TreeSet<>();
    final Set<String> applications = new TreeSet<>();

    /** The reasons, by name. */
    final Map<String, String> keptTopics = new TreeMap<>();

    final Map<String, String> keptGroups = new TreeMap<>();

    private final Remains remains;
    private final Cluster cluster;
    private final Set<String> written;
    private final Set<String> ownGroups;
    private final Set<String> knownApplications = new HashSet<>();

    Ownership(Remains remains, Cluster cluster) {
        this.remains = remains;
        this.cluster = cluster;
        written = remains.all(Footprint::written);
        applications.addAll(remains.all(Footprint::applications));
        ownGroups = remains.all(Footprint::groups);
        ownGroups.addAll(applications);
        findApplications();
        ownGroups.forEach(group -> reasonToKeepGroup(group).ifPresent(reason -> keptGroups.put(group, reason)));
        decideTopics();
        applications.removeAll(keptGroups.keySet());
        ownGroups.stream()
                .filter(group -> cluster.groups.containsKey(group) && !keptGroups.containsKey(group))
                .forEach(groups::add);
    }

    private void findApplications() {
        knownApplications.addAll(applications);
        knownApplications.addAll(cluster.groups.keySet());
        remains.others().values().forEach(other -> knownApplications.addAll(other.applications()));
        remains.running().stream()
                .map(DeployedPart::group)
                .filter(Objects::nonNull)
                .forEach(knownApplications::add);
        Footprint.applicationsOf(cluster.topics).forEach(knownApplications::add);
    }

    /** Returns the purged application of an internal topic. The topics of {@code sales-eu} also look like those of {@code sales}. */
    Optional<String> applicationOf(String topic) {
        return applications.stream()
                .filter(id -> Footprint.isInternal(topic, id))
                .filter(id -> knownApplications.stream()
                        .noneMatch(other -> other.length() > id.length() && Footprint.isInternal(topic, other)))
                .findFirst();
    }

    private Optional<String> reasonToKeepGroup(String group) {
        return remains.running().stream()
                .filter(other -> group.equals(other.group()))
                .map(other -> other.connector() + " uses it")
                .findFirst()
                .or(() -> formerUser(other ->
                        other.groups().contains(group) || other.applications().contains(group)))
                .or(() -> applications.contains(group) ? reasonToKeepState(group) : reasonToKeepSinkGroup(group));
    }

    /** A job's offsets must match its state, so both stay or go together. */
    private Optional<String> reasonToKeepState(String application) {
        return cluster.topics.stream()
                .sorted()
                .filter(topic -> applicationOf(topic).equals(Optional.of(application)))
                .flatMap(topic ->
                        reasonToKeep(topic)
                                .map(reason -> "the job's state includes " + topic + ", and " + reason)
                                .stream())
                .findFirst();
    }

    private Optional<String> reasonToKeepSinkGroup(String group) {
        boolean hasOwnName =
                remains.parts().stream().anyMatch(part -> group.equals(Clients.sinkGroup(part.connector(), Map.of())));
        return hasOwnName
                        || cluster.groups.getOrDefault(group, Set.of()).stream()
                                .allMatch(topic -> remains.hasCreated(topic) || ReplayRecords.isTopic(topic))
                ? Optional.empty()
                : Optional.of("a setting names it, and it has offsets for the topics of others");
    }

    private void decideTopics() {
        Set<String> declared = remains.all(Footprint::declared);
        List<String> claims = List.copyOf(remains.all(Footprint::claims));
        for (String topic : cluster.topics) {
            Optional<String> application = applicationOf(topic);
            if (application.isPresent()) {
                decide(topic, application.map(keptGroups::get));
            } else if (written.contains(topic)) {
                decide(topic, reasonToKeep(topic));
            } else if (declared.contains(topic)) {
                decide(topic, reasonToKeepDeclared(topic));
            } else if (ClaimRules.covers(claims, topic)) {
                keptTopics.put(topic, "no part is known to have written it");
            }
        }
        remains.parts().stream()
                .map(part -> ReplayRecords.topic(cluster.workerGroup, part.connector()))
                .filter(cluster.topics::contains)
                .forEach(topics::add);
    }

    private void decide(String topic, Optional<String> reasonToKeep) {
        reasonToKeep.ifPresentOrElse(reason -> keptTopics.put(topic, reason), () -> topics.add(topic));
    }

    private Optional<String> reasonToKeepDeclared(String topic) {
        if (remains.siblings().stream().anyMatch(sibling -> sibling.stage() == Footprint.Stage.USED)) {
            return Optional.of("it belongs to the rest of the pipeline");
        }
        return reasonToKeep(topic)
                .or(() -> cluster.empty.contains(topic)
                        ? Optional.empty()
                        : Optional.of("no part is known to have written its records"));
    }

    private Optional<String> reasonToKeep(String topic) {
        if (!remains.hasCreated(topic)) {
            return Optional.of(OLDER);
        }
        return remains.running().stream()
                .flatMap(other -> use(other, topic).stream())
                .findFirst()
                .or(() -> formerUser(other -> other.written().contains(topic)))
                .or(() -> cluster.groups.entrySet().stream()
                        .filter(group -> !ownGroups.contains(group.getKey())
                                && group.getValue().contains(topic))
                        .map(group -> "group " + group.getKey() + " reads it")
                        .findFirst());
    }

    private Optional<String> use(DeployedPart other, String topic) {
        if (other.writes(topic) || other.wiring().deadLetters().contains(topic)) {
            return Optional.of(other.connector() + " writes it");
        }
        Subscriber reader = other.reader();
        if (other.reads(topic) || (reader != null && reader.reads(topic))) {
            return Optional.of(other.connector() + " reads it");
        }
        // Only its commits show the topics of such a reader.
        boolean mayReadAny = !other.hasKnownTopics()
                && other.wiring().inputs().isEmpty()
                && !Footprints.usesOtherBrokers(other.config());
        return mayReadAny ? Optional.of(other.connector() + " may read it") : Optional.empty();
    }

    /** A rollback would return to it. */
    private Optional<String> formerUser(Predicate<Footprint> uses) {
        return remains.others().entrySet().stream()
                .filter(other -> other.getValue().stage() == Footprint.Stage.USED && uses.test(other.getValue()))
                .map(other -> other.getKey() + " has used it, and is not purged")
                .findFirst();
    }

    /** Returns whether the schemas of a topic go. The topic may be gone already. */
    boolean ownsSchemasOf(String topic) {
        return !keptTopics.containsKey(topic)
                && (written.contains(topic) || applicationOf(topic).isPresent())
                && reasonToKeep(topic).isEmpty();
    }
}
