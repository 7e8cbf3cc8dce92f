package dev.millrace.broker.authorizer;

import dev.millrace.broker.audit.AuditLog;
import dev.millrace.broker.metadata.MetadataService;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.quorum.kraft.ControllerHost;
import dev.millrace.broker.metadata.quorum.kraft.ImageLoader;
import dev.millrace.broker.request.AccessPolicy;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizerNotReadyException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Monitorable;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.authorizer.AclMutator;
import org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.jspecify.annotations.Nullable;

/**
 * Owns a node's authorizer, which broker and controller share: feeds it the stored ACLs, asks it, and reports its
 * refusals to the audit log. Any thread, unless a method says otherwise.
 */
public final class NodeAuthorizer implements AccessPolicy, AutoCloseable {

    private static final int REMEMBERED_MAX = 10_000;

    private record AnyResource(
            KafkaPrincipal principal, InetAddress address, AclOperation operation, ResourceType type) {}

    private final Authorizer plugin;
    private final Set<String> superUsers;
    private final @Nullable AclFeed feed;
    private final Consumer<Throwable> onFailure;

    /** Whether the answers depend on the stored ACLs alone. */
    private final boolean standard;

    /** The answers of {@link #allowsAny}, each of which reads all ACLs. Replaced after each change of them. */
    private volatile Map<AnyResource, Boolean> remembered = new ConcurrentHashMap<>();

    private volatile boolean started;
    private boolean loaded;

    /**
     * @param plugin configured already; owned by this object afterwards
     * @param superUsers the value of super.users
     * @param onFailure has to stop the node: the plugin can't start, or lacks a change of the ACLs
     */
    public NodeAuthorizer(Authorizer plugin, String superUsers, Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        this.plugin = plugin;
        this.superUsers =
                Stream.of(superUsers.split(";", -1)).map(String::strip).collect(Collectors.toSet());
        this.feed = plugin instanceof ClusterMetadataAuthorizer stored ? new AclFeed(stored) : null;
        this.standard = plugin.getClass() == StandardAuthorizer.class;
        if (plugin instanceof Monitorable monitored) {
            monitored.withPluginMetrics(new IdleMetrics(new Metrics()));
        }
    }

    /** Returns the plugin, for the requests that list and change ACLs. */
    public Authorizer plugin() {
        return plugin;
    }

    /** Returns whether the plugin's ACLs are those of the metadata. */
    public boolean storesAcls() {
        return feed != null;
    }

    /** Keeps the ACLs in the metadata of a standalone node. Call before the metadata starts. */
    public void storeIn(MetadataService metadata) {
        storeIn(new StandaloneAclStore(metadata));
        metadata.subscribe((change, ready) -> {
            if (loaded) {
                onChange(change);
            } else {
                load(change.after());
            }
            ready.run();
        });
    }

    /** Lets this node's controller store changes of the ACLs. Call before the quorum starts. */
    public void storeIn(ControllerHost host, ImageLoader images) {
        storeIn(new QuorumAclStore(host, images, plugin::aclCount));
    }

    private void storeIn(AclMutator store) {
        if (plugin instanceof ClusterMetadataAuthorizer stored) {
            stored.setAclMutator(store);
        }
    }

    /**
     * Starts the plugin. May block. Until then only super users are admitted.
     *
     * @return completes when all listeners may admit clients; never if the plugin fails
     */
    public CompletableFuture<Void> start(ServerInfo node) {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        CompletableFuture.completedFuture(node)
                .thenCompose(this::startPlugin)
                .thenAccept(ready::complete)
                .exceptionally(failure -> {
                    onFailure.accept(Errors.maybeUnwrapException(failure));
                    return null;
                });
        return ready;
    }

    private CompletableFuture<Void> startPlugin(ServerInfo node) {
        CompletableFuture<?>[] listeners = plugin.start(node).values().stream()
                .map(CompletionStage::toCompletableFuture)
                .toArray(CompletableFuture<?>[]::new);
        started = true;
        return CompletableFuture.allOf(listeners);
    }

    /** Passes on the ACLs of the first image that is current. Metadata loop only. */
    public void load(ClusterImage image) {
        loaded = true;
        if (feed != null) {
            failOnError(() -> feed.load(image));
        }
    }

    /** Passes on a change; those before {@link #load} are part of its image. Metadata loop only. */
    public void onChange(ImageChange change) {
        if (feed != null && loaded && !change.changedAcls().isEmpty()) {
            failOnError(() -> feed.apply(change));
            remembered = new ConcurrentHashMap<>();
        }
    }

    private void failOnError(Runnable update) {
        try {
            update.run();
        } catch (RuntimeException e) {
            onFailure.accept(e);
        }
    }

    @Override
    public boolean allows(AuthorizableRequestContext request, Action action) {
        if (!started) {
            // A node that looks for its cluster answers other nodes before it has the cluster id for the plugin's
            // start.
            KafkaPrincipal principal = request.principal();
            if (superUsers.contains(principal.getPrincipalType() + ":" + principal.getName())) {
                return true;
            }
            audit(request, action, "only super.users are admitted while this node starts");
            throw new AuthorizerNotReadyException();
        }
        // Kafka's own line for a refusal would have no limit, and would be written on the loop.
        Action asked = plugin instanceof StandardAuthorizer && action.logIfDenied()
                ? new Action(
                        action.operation(),
                        action.resourcePattern(),
                        action.resourceReferenceCount(),
                        action.logIfAllowed(),
                        false)
                : action;
        try {
            if (plugin.authorize(request, List.of(asked)).get(0) == AuthorizationResult.ALLOWED) {
                return true;
            }
        } catch (AuthorizerNotReadyException e) {
            throw e;
        } catch (RuntimeException e) {
            // Listings and regular expressions are checked on the loops of coordinators, which a plugin must not stop.
            audit(request, action, "the authorizer failed: " + e);
            return false;
        }
        if (action.logIfDenied()) {
            audit(request, action, null);
        }
        return false;
    }

    private static void audit(AuthorizableRequestContext request, Action action, @Nullable String reason) {
        ResourcePattern resource = action.resourcePattern();
        AuditLog.refused(
                AuditLog.Kind.REQUEST,
                "user",
                request.principal(),
                "from",
                request.clientAddress().getHostAddress(),
                "operation",
                action.operation(),
                "resource",
                resource.resourceType() + ":" + resource.name(),
                "request",
                ApiKeys.forId(request.requestType()).name,
                "listener",
                request.listenerName(),
                "client",
                request.clientId(),
                "reason",
                reason);
    }

    @Override
    public boolean allowsAny(AuthorizableRequestContext request, AclOperation operation, ResourceType type) {
        Map<AnyResource, Boolean> answers = remembered;
        AnyResource question = new AnyResource(request.principal(), request.clientAddress(), operation, type);
        Boolean allowed = answers.get(question);
        if (allowed == null) {
            allowed = plugin.authorizeByResourceType(request, operation, type) == AuthorizationResult.ALLOWED;
            if (standard && answers.size() < REMEMBERED_MAX) {
                answers.put(question, allowed);
            }
        }
        return allowed;
    }

    @Override
    public void close() {
        Utils.closeQuietly(plugin, "the authorizer");
        AuditLog.flush();
    }
}
