package dev.millrace.schemas.formats.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.Comparator;
import java.util.List;

/** Rewrites a file as {@code protoc} does: with full names of types, with the kind of each type, and with each field's name in JSON. */
final class Qualified {

    private Qualified() {}

    static FileDescriptorProto of(FileDescriptor file) {
        FileDescriptorProto.Builder proto = file.toProto().toBuilder();
        file.getMessageTypes().forEach(type -> message(type, proto.getMessageTypeBuilder(type.getIndex())));
        file.getExtensions().forEach(field -> field(field, proto.getExtensionBuilder(field.getIndex())));
        file.getServices()
                .forEach(service -> service.getMethods()
                        .forEach(call -> proto.getServiceBuilder(service.getIndex())
                                .getMethodBuilder(call.getIndex())
                                .setInputType("." + call.getInputType().getFullName())
                                .setOutputType("." + call.getOutputType().getFullName())));
        return proto.build();
    }

    private static void message(Descriptor type, DescriptorProto.Builder proto) {
        type.getFields().forEach(field -> field(field, proto.getFieldBuilder(field.getIndex())));
        type.getExtensions().forEach(field -> field(field, proto.getExtensionBuilder(field.getIndex())));
        type.getNestedTypes().forEach(nested -> message(nested, proto.getNestedTypeBuilder(nested.getIndex())));
    }

    static void field(FieldDescriptor field, FieldDescriptorProto.Builder proto) {
        proto.setType(field.getType().toProto()).setJsonName(field.getJsonName());
        if (field.getJavaType() == JavaType.MESSAGE) {
            proto.setTypeName("." + field.getMessageType().getFullName());
        } else if (field.getJavaType() == JavaType.ENUM) {
            proto.setTypeName("." + field.getEnumType().getFullName());
        }
        if (field.isExtension()) {
            proto.setExtendee("." + field.getContainingType().getFullName());
        }
    }

    /** Also sorts the imports, and the fields by their numbers. Messages keep their order, since records name them by it. */
    static FileDescriptorProto sorted(FileDescriptor file) {
        FileDescriptorProto.Builder proto =
                of(file).toBuilder().clearDependency().clearPublicDependency();
        file.getDependencies().stream()
                .sorted(Comparator.comparing(FileDescriptor::getName))
                .forEach(imported -> {
                    if (file.getPublicDependencies().contains(imported)) {
                        proto.addPublicDependency(proto.getDependencyCount());
                    }
                    proto.addDependency(imported.getName());
                });
        proto.getMessageTypeBuilderList().forEach(Qualified::sort);
        return proto.build();
    }

    private static void sort(DescriptorProto.Builder message) {
        List<FieldDescriptorProto> fields = message.getFieldList().stream()
                .sorted(Comparator.comparingInt(FieldDescriptorProto::getNumber))
                .toList();
        message.clearField().addAllField(fields).getNestedTypeBuilderList().forEach(Qualified::sort);
    }
}
