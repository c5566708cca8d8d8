package dev.kelpfs.rpc;

import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

/**
 * One gRPC service whose methods are implemented by several classes, one for each subject. A call goes to the class
 * that overrides the method; a method that none overrides answers UNIMPLEMENTED.
 */
public final class SplitService implements BindableService {
    private final ServerServiceDefinition definition;

    /**
     * @param parts subclasses of the generated base class of one service, at least one
     * @throws IllegalArgumentException if two of them override the same method, or they are of different services
     */
    public SplitService(List<? extends BindableService> parts) {
        List<ServerServiceDefinition> bound = new ArrayList<>();
        for (BindableService part : parts) bound.add(part.bindService());
        ServerServiceDefinition first = bound.get(0);
        ServerServiceDefinition.Builder whole = ServerServiceDefinition.builder(first.getServiceDescriptor());
        for (MethodDescriptor<?, ?> method : first.getServiceDescriptor().getMethods()) {
            int owner = owner(parts, method);
            ServerMethodDefinition<?, ?> answer = bound.get(owner).getMethod(method.getFullMethodName());
            if (answer == null) throw new IllegalArgumentException(parts.get(owner).getClass() + " belongs to a different service");
            whole.addMethod(answer);
        }
        definition = whole.build();
    }

    /** Index of the class that implements a method; 0 if none does. */
    private static int owner(List<? extends BindableService> parts, MethodDescriptor<?, ?> method) {
        int owner = -1;
        for (int i = 0; i < parts.size(); i++) {
            if (!overrides(parts.get(i).getClass(), String.valueOf(method.getBareMethodName()))) continue;
            if (owner >= 0) {
                throw new IllegalArgumentException(method.getBareMethodName() + " is implemented by both " + parts.get(owner).getClass() + " and " + parts.get(i).getClass() + "; remove one");
            }
            owner = i;
        }
        return Math.max(owner, 0);
    }

    /** Generated base classes inherit all methods from an interface, so a class that declares a method implements it. */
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
