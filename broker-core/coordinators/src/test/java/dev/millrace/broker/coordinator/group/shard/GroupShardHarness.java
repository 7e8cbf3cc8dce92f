package dev.millrace.broker.coordinator.group.shard;

import dev.millrace.broker.coordinator.KafkaDefaults;
import dev.millrace.broker.coordinator.group.ClusterTopics;
import dev.millrace.broker.coordinator.group.GroupCommand;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.coordinator.group.classic.ClassicGroup;
import dev.millrace.broker.coordinator.group.classic.Heartbeat;
import dev.millrace.broker.coordinator.group.classic.LeaveGroup;
import dev.millrace.broker.coordinator.group.classic.SyncGroup;
import dev.millrace.broker.coordinator.group.consumer.ConsumerGroupHeartbeat;
import dev.millrace.broker.coordinator.group.offset.TransactionEnded;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.statemachine.Answer;
import dev.millrace.broker.statemachine.Decision;
import dev.millrace.broker.statemachine.ShardRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Hosts one shard with virtual time and a log in memory. */
public final class GroupShardHarness {

    public static final String GROUP = "g";

    /** A strong reference, which keeps the level. Every test would log its rebalances. */
    private static final Logger QUIET = Logger.getLogger("dev.millrace.broker.coordinator.group");

    static {
        QUIET.setLevel(Level.SEVERE);
    }

    public final GroupShard shard;
    public final List<GroupEvent> log = new ArrayList<>();
    private final CommandTimers timers = new CommandTimers();
    public long nowMs = 1_000_000;
    public Decision<GroupEvent> last = Decision.none();
    private final GroupConfig config;
    private final ClusterTopics topics;
    private int ids;

    public GroupShardHarness() {
        this(KafkaDefaults.GROUPS);
    }

    public GroupShardHarness(GroupConfig config) {
        this(config, new TestTopics());
    }

    public GroupShardHarness(GroupConfig config, ClusterTopics topics) {
        this.config = config;
        this.topics = topics;
        shard = new GroupShard(config, topics);
    }

    /** Returns the deadlines of the pending timers, by command. */
    public Map<Object, Long> timers() {
        return timers.deadlines();
    }

    /** Returns a new host that has read this one's log. */
    public GroupShardHarness reloaded() {
        return reloaded(config);
    }

    public GroupShardHarness reloaded(GroupConfig newConfig) {
        GroupShardHarness host = new GroupShardHarness(newConfig, topics);
        host.nowMs = nowMs;
        host.replay(log);
        host.timers.take(host.shard.onLoaded(nowMs));
        return host;
    }

    private void replay(List<GroupEvent> events) {
        GroupEventCodec codec = new GroupEventCodec();
        for (GroupEvent event : events) {
            ShardRecord encoded = codec.encode(event);
            if (encoded != null) {
                ByteBuffer value = encoded.value() == null ? null : ByteBuffer.wrap(encoded.value());
                given(codec.decode(ByteBuffer.wrap(encoded.key()), value, encoded.producer()));
            } else if (event instanceof TransactionEnded) {
                given(event);
            }
        }
    }

    public GroupShardHarness given(GroupEvent event) {
        log.add(event);
        shard.apply(event);
        return this;
    }

    public Decision<GroupEvent> submit(GroupCommand command) {
        Decision<GroupEvent> decision = shard.decide(command, nowMs);
        decision.events().forEach(this::given);
        timers.take(decision.timers());
        decision.answers().forEach(GroupShardHarness::deliver);
        last = decision;
        return decision;
    }

    private static <R> void deliver(Answer<R> answer) {
        answer.callback().answer(answer.value());
    }

    /** Moves the time forward and runs the timers that expire. */
    public void advance(long durationMs) {
        long untilMs = nowMs + durationMs;
        for (Optional<CommandTimers.Due> due = timers.next(untilMs); due.isPresent(); due = timers.next(untilMs)) {
            GroupCommand command = due.get().command();
            nowMs = Math.max(nowMs, due.get().deadlineMs());
            submit(command);
        }
        nowMs = untilMs;
    }

    public ClassicGroup group() {
        return Objects.requireNonNullElseGet(
                shard.groups().get(GROUP, ClassicGroup.class), () -> new ClassicGroup(GROUP));
    }

    public Groups groups() {
        return shard.groups();
    }

    /** The event that deletes the classic group. */
    public static GroupEvent groupDeleted() {
        return new ClassicGroup(GROUP).deletion().get(0);
    }

    public String groupState() {
        return group().state();
    }

    public String uniqueId() {
        return "uuid" + ++ids;
    }

    public RecordedCallback<JoinGroupResponseData> join(JoinRequestBuilder request) {
        RecordedCallback<JoinGroupResponseData> callback = new RecordedCallback<>();
        submit(request.command(uniqueId(), callback));
        return callback;
    }

    /** Joins with version 3, which needs no second request for a member id, and waits for the initial delay. */
    public JoinGroupResponseData joinAlone(JoinRequestBuilder request) {
        RecordedCallback<JoinGroupResponseData> callback = join(request.version(3));
        advance(config.initialRebalanceDelayMs());
        return callback.answer();
    }

    public RecordedCallback<SyncGroupResponseData> sync(SyncGroupRequestData request) {
        RecordedCallback<SyncGroupResponseData> callback = new RecordedCallback<>();
        submit(new SyncGroup(request, callback));
        return callback;
    }

    public RecordedCallback<SyncGroupResponseData> sync(JoinGroupResponseData joined, String... assignedMemberIds) {
        return sync(syncRequest(joined.memberId(), joined.generationId(), assignedMemberIds));
    }

    /** Assigns the text {@code to} and its id to each member. */
    public static SyncGroupRequestData syncRequest(String memberId, int generation, String... assignedMemberIds) {
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setGenerationId(generation);
        for (String assigned : assignedMemberIds) {
            request.assignments()
                    .add(new SyncGroupRequestAssignment()
                            .setMemberId(assigned)
                            .setAssignment(("to " + assigned).getBytes(StandardCharsets.UTF_8)));
        }
        return request;
    }

    public ConsumerGroupHeartbeatResponseData heartbeat(ConsumerGroupHeartbeatRequestData request) {
        return heartbeat(request, null);
    }

    public ConsumerGroupHeartbeatResponseData heartbeat(
            ConsumerGroupHeartbeatRequestData request, @Nullable Predicate<String> describable) {
        RecordedCallback<ConsumerGroupHeartbeatResponseData> callback = new RecordedCallback<>();
        submit(new ConsumerGroupHeartbeat(
                request, (short) 1, "client", "/127.0.0.1", uniqueId(), describable, callback));
        return callback.answer();
    }

    public Errors heartbeat(String memberId, int generation) {
        return heartbeat(memberId, generation, null);
    }

    public Errors heartbeat(String memberId, int generation, String instanceId) {
        RecordedCallback<HeartbeatResponseData> callback = new RecordedCallback<>();
        submit(new Heartbeat(
                new HeartbeatRequestData()
                        .setGroupId(GROUP)
                        .setMemberId(memberId)
                        .setGenerationId(generation)
                        .setGroupInstanceId(instanceId),
                callback));
        return Errors.forCode(callback.answer().errorCode());
    }

    public LeaveGroupResponseData leave(MemberIdentity... members) {
        RecordedCallback<LeaveGroupResponseData> callback = new RecordedCallback<>();
        submit(new LeaveGroup(new LeaveGroupRequestData().setGroupId(GROUP).setMembers(List.of(members)), callback));
        return callback.answer();
    }

    public LeaveGroupResponseData leave(String memberId) {
        return leave(new MemberIdentity().setMemberId(memberId));
    }

    /** Creates a stable group. Members join with version 3 in this order, and the first one is the leader. */
    public static GroupShardHarness stable(GroupConfig config, JoinRequestBuilder... joinings) {
        GroupShardHarness host = new GroupShardHarness(config);
        List<RecordedCallback<JoinGroupResponseData>> joined = new ArrayList<>();
        for (JoinRequestBuilder joining : joinings) {
            joined.add(host.join(joining.version(3)));
        }
        host.advance(config.initialRebalanceDelayMs());
        while (joined.stream().anyMatch(RecordedCallback::isOpen)) {
            host.advance(config.initialRebalanceDelayMs());
        }
        String[] memberIds =
                joined.stream().map(callback -> callback.answer().memberId()).toArray(String[]::new);
        joined.forEach(callback -> host.sync(callback.answer(), memberIds));
        return host;
    }

    public static GroupShardHarness stable(JoinRequestBuilder... joinings) {
        return stable(KafkaDefaults.GROUPS, joinings);
    }

    /** Returns the id of the nth member, from 0, of a group created by {@link #stable}. */
    public String memberId(int n) {
        return group().members().stream().skip(n).findFirst().orElseThrow().id();
    }
}
