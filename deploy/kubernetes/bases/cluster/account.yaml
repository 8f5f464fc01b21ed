# The workers' identity, without rights in Kubernetes. For s3.find-role, bind your cloud's role to it: on EKS by
# Pod Identity, or by the annotation eks.amazonaws.com/role-arn.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: hypha
automountServiceAccountToken: false
