"""SNS topics as event targets."""
import json

from world import holds, policy, refused, statement


def configuration(arn):
    return {'TopicConfigurations': [{'Id': 'id', 'TopicArn': arn, 'Events': ['s3:ObjectCreated:*']}]}


def listed(client):
    return [topic['TopicArn'] for topic in client.list_topics()['Topics']]


@holds('test_account_topic')
def topics_are_kept(world):
    sns, name = world.client('sns', 'root'), world.name('topic')
    arn = sns.create_topic(Name=name)['TopicArn']
    assert arn.startswith('arn:aws:sns:') and arn.endswith(':' + name) and arn in listed(sns)
    sns.set_topic_attributes(TopicArn=arn, AttributeName='Policy', AttributeValue='')
    assert json.loads(sns.get_topic_attributes(TopicArn=arn)['Attributes']['Policy'])['Statement']
    # Terraform explicitly sets options that are already off.
    sns.set_topic_attributes(TopicArn=arn, AttributeName='HTTPSuccessFeedbackSampleRate', AttributeValue='0')
    refused('InvalidParameter', sns.set_topic_attributes, TopicArn=arn, AttributeName='HTTPSuccessFeedbackSampleRate', AttributeValue='9')
    sns.delete_topic(TopicArn=arn)
    assert arn not in listed(sns)
    refused('NotFound', sns.get_topic_attributes, TopicArn=arn)
    sns.delete_topic(TopicArn=arn)


@holds('test_cross_account_topic')
def topics_of_others(world):
    sns, other = world.client('sns', 'root'), world.client('sns', 'other')
    arn = sns.create_topic(Name=world.name('topic'))['TopicArn']
    refused('AuthorizationError', other.get_topic_attributes, TopicArn=arn)
    refused('AuthorizationError', other.set_topic_attributes, TopicArn=arn, AttributeName='Policy', AttributeValue='')
    refused('AuthorizationError', other.delete_topic, TopicArn=arn)
    assert arn not in listed(other)
    sns.delete_topic(TopicArn=arn)


@holds('test_account_topic_publish')
def a_rule_names_a_topic(world):
    arn = world.client('sns', 'root').create_topic(Name=world.name('topic'))['TopicArn']
    world.s3('root').put_bucket_notification_configuration(
        Bucket=world.bucket('root'), NotificationConfiguration=configuration(arn))


@holds('test_cross_account_topic_publish')
def a_rule_names_a_topic_of_others(world):
    sns, bucket = world.client('sns', 'root'), world.bucket('other')
    arn = sns.create_topic(Name=world.name('topic'))['TopicArn']
    put = {'Bucket': bucket, 'NotificationConfiguration': configuration(arn)}
    refused('AccessDenied', world.s3('other').put_bucket_notification_configuration, **put)
    sns.set_topic_attributes(TopicArn=arn, AttributeName='Policy', AttributeValue=policy(statement(
        'Allow', 'sns:Publish', arn, Principal={'AWS': world.iam('other').get_user()['User']['Arn']})))
    world.s3('other').put_bucket_notification_configuration(**put)
