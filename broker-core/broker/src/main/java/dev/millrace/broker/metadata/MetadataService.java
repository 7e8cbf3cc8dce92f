package dev.millrace.broker.metadata;

import dev.millrace.broker.metadata.command.MetadataCommand;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageSubscriber;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/** A broker's access to the metadata, whether its controller is local or a quorum. */
public interface MetadataService {

    /** Returns the latest committed image. Any thread. */
    ClusterImage image();

    /** Adds a subscriber. Call before the first image is published. */
    void subscribe(ImageSubscriber subscriber);

    /** Submits a command to the controller. Any thread. */
    void submit(MetadataCommand command);

    /** Submits a command for a client that this broker has authorized. A controller on another node checks it again. Any thread. */
    default void submit(MetadataCommand command, AuthorizableRequestContext caller) {
        submit(command);
    }

    /** Returns the latest known epoch of the controller, or -1. Any thread. */
    int controllerEpoch();
}
