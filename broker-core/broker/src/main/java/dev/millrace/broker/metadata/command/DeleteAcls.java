package dev.millrace.broker.metadata.command;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.server.authorizer.AclDeleteResult;

/** Deletes the ACLs that match any of the filters (DeleteAcls, key 31). The answer has one result for each filter. */
public record DeleteAcls(List<AclBindingFilter> filters, ResponseCallback<List<AclDeleteResult>> callback)
        implements MetadataCommand {}
