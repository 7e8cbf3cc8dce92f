package dev.millrace.broker.metadata.command;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.server.authorizer.AclCreateResult;

/** Creates ACLs (CreateAcls, key 30). The valid ones take effect together; one that exists already is no error. */
public record CreateAcls(List<AclBinding> acls, ResponseCallback<List<AclCreateResult>> callback)
        implements MetadataCommand {}
