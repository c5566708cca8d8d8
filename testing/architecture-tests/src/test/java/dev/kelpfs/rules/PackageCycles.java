package dev.kelpfs.rules;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds pairs of packages under a root that transitively depend on each other. */
final class PackageCycles {
    private PackageCycles() {}

    static List<String> in(JavaClasses classes, String root) {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (JavaClass type : classes) {
            if (!below(type.getPackageName(), root)) continue;
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                String target = dependency.getTargetClass().getPackageName();
                if (below(target, root) && !target.equals(type.getPackageName())) {
                    uses.computeIfAbsent(type.getPackageName(), from -> new TreeSet<>())
                            .add(target);
                }
            }
        }
        List<String> cycles = new ArrayList<>();
        for (String from : uses.keySet()) {
            for (String to : uses.get(from)) {
                if (from.compareTo(to) < 0 && reaches(uses, to, from)) cycles.add(from + " <-> " + to);
            }
        }
        return cycles;
    }

    private static boolean reaches(Map<String, Set<String>> uses, String from, String to) {
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(from));
        while (!open.isEmpty()) {
            String here = open.pop();
            if (here.equals(to)) return true;
            if (seen.add(here)) open.addAll(uses.getOrDefault(here, Set.of()));
        }
        return false;
    }

    private static boolean below(String name, String root) {
        return name.equals(root) || name.startsWith(root + ".");
    }
}
