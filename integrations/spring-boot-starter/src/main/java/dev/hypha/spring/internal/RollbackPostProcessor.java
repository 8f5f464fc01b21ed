package dev.hypha.spring.internal;

import dev.hypha.spring.HyphaRuntime;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionTemplate;

/// Makes the transactions of stopped calls roll back. A listener bean would not do: Boot adds those only to the
/// transaction managers that it creates itself.
final class RollbackPostProcessor implements BeanPostProcessor, SmartInitializingSingleton, PriorityOrdered {
    private static final Logger LOG = LoggerFactory.getLogger(HyphaRuntime.class);

    private final RollbackListener listener = new RollbackListener();
    private final BeanFactory beans;

    RollbackPostProcessor(BeanFactory beans) {
        this.beans = beans;
    }

    /// Other post-processors make Spring create beans of transactions early.
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof AnnotationTransactionAttributeSource annotations) {
            annotations.addDefaultRollbackRule(new RollbackWhenStopped());
        } else if (bean instanceof PlatformTransactionManager && !(bean instanceof ConfigurableTransactionManager)) {
            LOG.warn(
                    "HYP-BOOT-005 the transaction manager '{}' takes no listeners, so a function that catches its"
                            + " interrupt may commit half of its work; let it extend AbstractPlatformTransactionManager,"
                            + " or delegate to a bean that does",
                    name);
        }
        listenTo(bean);
        return bean;
    }

    /// Post-processors see neither objects that were registered as singletons, nor the beans of a parent context.
    @Override
    public void afterSingletonsInstantiated() {
        for (@Nullable BeanFactory each = beans;
                each instanceof ConfigurableBeanFactory factory;
                each = factory.getParentBeanFactory()) {
            for (String name : factory.getSingletonNames()) {
                listenTo(factory.getSingleton(name));
            }
        }
    }

    private void listenTo(@Nullable Object bean) {
        switch (bean) {
            case TransactionTemplate template -> listenTo(template.getTransactionManager());
            case TransactionAspectSupport advice -> listenTo(advice.getTransactionManager());
            case ConfigurableTransactionManager manager
            when manager instanceof PlatformTransactionManager -> {
                // A copy, because the application's list may be immutable.
                List<TransactionExecutionListener> all = new ArrayList<>(manager.getTransactionExecutionListeners());
                if (all.stream().noneMatch(RollbackListener.class::isInstance)) {
                    all.add(listener);
                    manager.setTransactionExecutionListeners(all);
                }
            }
            case null, default -> {}
        }
    }

    /// Matches every exception of a stopped call. By default `@Transactional` commits after an
    /// `InterruptedException`, and logs an error if the listener prevents that.
    private static final class RollbackWhenStopped extends RollbackRuleAttribute {
        private static final long serialVersionUID = 1;

        RollbackWhenStopped() {
            super(RollbackWhenStopped.class.getName()); // rules with the same pattern count as equal
        }

        @Override
        public int getDepth(Throwable exception) {
            return RollbackListener.callIsStopped() ? 0 : -1;
        }
    }
}
