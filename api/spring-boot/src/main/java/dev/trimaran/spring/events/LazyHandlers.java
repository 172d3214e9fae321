package dev.trimaran.spring.events;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;

/**
 * Finds the {@link EventHandler} methods of lazy beans that are declared by a supertype, such as an
 * interface. Creating all lazy beans would reveal them, but defeat lazy initialization. Only those
 * are created whose configuration class refers to a subtype with handlers. Any other such bean
 * fails when it is created, because its handlers have not started.
 *
 * @param found the names of the beans whose handlers are known
 */
record LazyHandlers(ConfigurableListableBeanFactory beans, Set<String> found)
    implements BeanPostProcessor {

  static void createLikelyBeans(ConfigurableListableBeanFactory beans) {
    Map<Class<?>, List<Class<?>>> byConfiguration = new HashMap<>();
    for (String name : beans.getBeanDefinitionNames()) {
      if (!beans.containsSingleton(name)
          && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
          && definition.isSingleton()
          && definition.getResolvedFactoryMethod() instanceof Method factory
          && !Modifier.isFinal(factory.getReturnType().getModifiers())
          && byConfiguration
              .computeIfAbsent(factory.getDeclaringClass(), LazyHandlers::handlerClassesIn)
              .stream()
              .anyMatch(factory.getReturnType()::isAssignableFrom)) {
        beans.getBean(name);
      }
    }
  }

  private static List<Class<?>> handlerClassesIn(Class<?> configuration) {
    List<Class<?>> classes = new ArrayList<>();
    if (configuration.getName().startsWith("org.springframework.boot.")) {
      return classes;
    }
    try (InputStream file =
        configuration.getResourceAsStream(ClassUtils.getClassFileName(configuration))) {
      if (file != null) {
        for (var entry : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
          if (entry instanceof ClassEntry referenced) {
            String name = referenced.asInternalName().replace('/', '.');
            addIfHandler(name, configuration.getClassLoader(), classes);
          }
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      // The check at the bean's creation remains.
    }
    return classes;
  }

  private static void addIfHandler(String name, ClassLoader loader, List<Class<?>> classes) {
    try {
      Class<?> type = Class.forName(name, false, loader);
      if (!HandlerMethod.methodsOf(type).isEmpty()) {
        classes.add(type);
      }
    } catch (ClassNotFoundException | LinkageError e) {
      // A configuration class may refer to optional classes that are absent.
    }
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    if (!found.contains(name)
        && beans.containsBeanDefinition(name)
        && !HandlerMethod.methodsOf(type).isEmpty()) {
      throw new IllegalStateException(
          """
          the @EventHandler methods of the bean '%s' do not run, because its class was unknown when \
          the handlers started. Declare %s as the return type of its @Bean method, or make the bean \
          a singleton with @Lazy(false)\
          """
              .formatted(name, type.getName()));
    }
    return bean;
  }
}
