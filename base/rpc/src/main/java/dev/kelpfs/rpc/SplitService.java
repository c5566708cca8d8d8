package dev.kelpfs.rpc;

import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

/**
 * A gRPC service whose methods are split by topic across several classes. Each call goes to the class that overrides
 * its method; methods that no class overrides return UNIMPLEMENTED.
 */
public final class SplitService implements BindableService {
    private final ServerServiceDefinition definition;

    /**
     * Combines the parts into one service.
     *
     * @param parts one or more subclasses of a service's generated base class
     * @throws IllegalArgumentException if two parts override the same method, or they belong to different services
     */
    public SplitService(List<? extends BindableService> parts) {
        List<ServerServiceDefinition> bound = new ArrayList<>();
        for (BindableService part : parts) bound.add(part.bindService());
        ServerServiceDefinition first = bound.get(0);
        ServerServiceDefinition.Builder combined = ServerServiceDefinition.builder(first.getServiceDescriptor());
        for (MethodDescriptor<?, ?> method : first.getServiceDescriptor().getMethods()) {
            int owner = owner(parts, method);
            ServerMethodDefinition<?, ?> implementation = bound.get(owner).getMethod(method.getFullMethodName());
            if (implementation == null)
                throw new IllegalArgumentException(parts.get(owner).getClass() + " belongs to a different service");
            combined.addMethod(implementation);
        }
        definition = combined.build();
    }

    /** Returns the index of the part that implements a method, or 0 if none does. */
    private static int owner(List<? extends BindableService> parts, MethodDescriptor<?, ?> method) {
        int owner = -1;
        for (int i = 0; i < parts.size(); i++) {
            if (!overrides(parts.get(i).getClass(), String.valueOf(method.getBareMethodName()))) continue;
            if (owner >= 0) {
                throw new IllegalArgumentException(method.getBareMethodName() + " is implemented by both "
                        + parts.get(owner).getClass() + " and " + parts.get(i).getClass() + "; remove one");
            }
            owner = i;
        }
        return Math.max(owner, 0);
    }

    /**
     * Returns whether a class implements a method. Generated base classes inherit every method from an interface, so
     * any declaration in a class is an implementation.
     */
    private static boolean overrides(Class<?> part, String rpc) {
        String name = Character.toLowerCase(rpc.charAt(0)) + rpc.substring(1);
        for (Method method : part.getMethods()) {
            if (method.getName().equals(name) && !method.getDeclaringClass().isInterface()) return true;
        }
        return false;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return definition;
    }
}
