package dev.millrace.broker.membership;

import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.peer.ControllerChannel;
import dev.millrace.broker.statemachine.Loop;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The services that a node's membership needs.
 *
 * @param loop the metadata loop
 * @param image the latest image, also before the broker has registered
 * @param onFailure gets one line for the user when the node can't go on
 */
public record MembershipContext(
        ClusterSettings settings,
        NodeIdentity identity,
        Loop loop,
        ControllerChannel controller,
        Supplier<ClusterImage> image,
        Consumer<String> onFailure,
        Consumer<String> onWait) {

    int nodeId() {
        return settings.nodeId();
    }
}
