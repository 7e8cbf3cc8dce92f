package dev.millrace.server.login;

import java.util.Collection;
import java.util.Optional;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;

/** Reads the cluster's ACLs. Any thread. */
public interface AclSource {

    /**
     * Returns the matching ACLs; empty for a cluster without an authorizer. May block for some seconds.
     *
     * @throws org.apache.kafka.common.KafkaException when they can't be read
     */
    Optional<Collection<AclBinding>> find(AclBindingFilter filter);
}
